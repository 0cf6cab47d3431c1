-- As for every other key (V8.1).
alter table deferred_message
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column message_group type varchar(255) collate "C",
  alter column source type varchar(1024) collate "C",
  alter column event_id type varchar(255) collate "C",
  alter column message_id type varchar(200) collate "C";
alter table deferred_claim
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column message_group type varchar(255) collate "C";

-- Every message reads this table, which is often empty. Truncating it would lock them out, and
-- would make the planner choose a sequential scan that is slow once the table has filled again.
alter table deferred_message set (vacuum_truncate = false);
