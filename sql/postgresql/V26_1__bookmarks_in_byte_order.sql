-- As for every other key (V8.1).
alter table queue_bookmark
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column queue_name type varchar(140) collate "C";
