-- Why the messages are missing, as far as workers can tell. Null for older workers.
alter table commit_loss add column cause varchar(20);
