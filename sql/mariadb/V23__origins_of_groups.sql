-- The queue and the time of sending of the newest applied message without a sequence number.
alter table message_group add column origin_queue varchar(140), add column origin_millis bigint;
