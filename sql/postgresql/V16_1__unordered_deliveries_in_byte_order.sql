-- As for every other key (V8.1).
alter table queue_position
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column broker type varchar(127) collate "C";
alter table unordered_message
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column broker type varchar(127) collate "C",
  alter column message_id type varchar(200) collate "C";
