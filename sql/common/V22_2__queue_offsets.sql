-- Where the broker stores the message. queue_name is empty if that is unknown, and null in rows of older workers.
alter table inbox add column queue_name varchar(140);
alter table inbox add column queue_offset bigint;
