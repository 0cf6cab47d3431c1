-- As for every other key (V8.1).
alter table consumer_rule
  alter column consumer_group type varchar(255) collate "C",
  alter column name           type varchar(40)  collate "C";

-- Retention also deletes stale and ignored messages. Applied messages are not in this index.
create index inbox_old_skipped on inbox (consumer_group, settled_at) where fate in ('stale', 'ignored');
