-- The position of the message in its queue; null if it is unknown, and in rows of older workers.
alter table held_message add column queue_offset bigint;
