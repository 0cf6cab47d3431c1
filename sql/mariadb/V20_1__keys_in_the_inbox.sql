-- The RocketMQ keys, for searches. Null in older rows, and if the keys are empty or equal to the event id.
alter table inbox add column message_keys varchar(512);
