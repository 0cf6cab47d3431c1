-- As for every other key (V8.1).
alter table known_broker
  alter column consumer_group type varchar(255) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column broker type varchar(127) collate "C";
