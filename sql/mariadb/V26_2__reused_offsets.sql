-- Inbox rows from before reused_at, with offsets from reused_from on, belong to messages that the broker has lost.
alter table queue_checkpoint add column reused_from bigint, add column reused_at datetime(6);
