-- Since when a group has had no row in the outbox, and its last sequence at that time. Only --outbox-group-retention writes them.
alter table outbox_sent add column idle_since timestamp(6) with time zone;
alter table outbox_sent add column idle_sequence bigint;
