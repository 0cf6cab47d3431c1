-- As for every other key (V8.1).
alter table removed_topic
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C";
