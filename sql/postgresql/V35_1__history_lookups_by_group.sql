-- As in V23.2: without statistics, PostgreSQL may look up a group in this index, and read the whole consumer group.
-- The condition is always true, but limits the index to queries that name a time.
drop index if exists group_history_by_age;
create index group_history_by_age on group_history (consumer_group, first_at) where first_at is not null;
