-- As for every other key (V8.1).
alter table operator_request
  alter column id type varchar(36) collate "C",
  alter column consumer_group type varchar(255) collate "C",
  alter column state type varchar(20) collate "C";
alter table request_item
  alter column request_id type varchar(36) collate "C",
  alter column topic type varchar(127) collate "C",
  alter column message_group type varchar(255) collate "C";
alter table consumer_handler
  alter column consumer_group type varchar(255) collate "C",
  alter column name type varchar(255) collate "C";
