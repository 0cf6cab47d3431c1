-- Without statistics about a consumer group, PostgreSQL expects it to have one row. It may then look up a message
-- in any index that starts with the consumer group, and read all of the group's rows. The condition is always true,
-- but limits this index to queries that name a topic.
-- Dropping comes first, because it needs the stronger lock. Taking that lock later could deadlock with a worker.
drop index if exists inbox_by_sequence;
create index inbox_by_sequence on inbox (consumer_group, topic, message_group, sequence) where topic is not null;
