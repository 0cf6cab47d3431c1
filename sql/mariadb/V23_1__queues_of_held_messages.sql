-- The queue from which the message came; null in rows of older workers.
alter table held_message add column queue_name varchar(140);
