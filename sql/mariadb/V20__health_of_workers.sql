-- The incidents and the backlog that a worker reported with its last heartbeat, as JSON. Null for older workers.
alter table worker add column health mediumtext;
