-- Where the consumer group has begun in the topic: first, end or current. Null if an older worker has begun it.
alter table topic_checkpoint add column start_from varchar(10);
