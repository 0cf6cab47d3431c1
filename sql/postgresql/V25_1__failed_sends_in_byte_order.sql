-- As for every other key (V8.1).
alter table outbox_failure
  alter column topic type varchar(127) collate "C";
