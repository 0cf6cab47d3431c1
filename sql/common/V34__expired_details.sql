-- The purge may have deleted the details of events before this time. `history` reports that.
alter table digest_owner add column expired_before timestamp(6) with time zone;
