-- As for every other key (V8.1).
alter table group_sweep
  alter column consumer_group type varchar(255) collate "C";

alter table operator_action
  alter column author type varchar(255) collate "C";
