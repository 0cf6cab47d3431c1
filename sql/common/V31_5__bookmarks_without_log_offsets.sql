-- Workers no longer write this column. Those of 1.2.0 read it, but do not compare it.
alter table queue_bookmark alter column log_offset set default 0;
