-- Finds a group's next held message without reading the others.
-- Without statistics, PostgreSQL may look up a position or a dedup key in any index that starts with the consumer
-- group, and read all its rows. The conditions limit each index to the queries that it is meant for.
-- Dropping comes first, because it needs the stronger lock. Taking that lock later could deadlock with a worker.
drop index if exists held_message_by_key;
drop index if exists held_message_by_status;
drop index if exists held_message_by_sequence;
create index held_message_in_order
  on held_message (consumer_group, status, topic, message_group, sequence nulls first, position)
  where status = 'held';
create index held_message_by_key on held_message (consumer_group, source, event_id) where event_id is not null;
create index held_message_by_status on held_message (consumer_group, status, topic, message_group)
  where status <> 'held';
create index held_message_by_sequence on held_message (consumer_group, topic, message_group, sequence)
  where sequence is not null;
