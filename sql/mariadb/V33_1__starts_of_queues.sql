-- The offset at which this database has begun the queue. A rewind stops there. Null if an older worker has begun it.
alter table queue_checkpoint add column start_offset bigint;
