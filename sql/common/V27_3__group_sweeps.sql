-- How far the search for idle groups has come, and when it started or starts again.
-- Groups without active_at count as active at created_at.
create table group_sweep (
  consumer_group varchar(255)                not null,
  topic          varchar(127)                not null,
  message_group  varchar(255)                not null,
  starts_at      timestamp(6) with time zone not null,
  created_at     timestamp(6) with time zone not null,
  constraint group_sweep_pk primary key (consumer_group)
);
