-- How far the search for idle groups has come, and when it started or starts again.
-- Groups without active_at count as active at created_at.
create table if not exists group_sweep (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  message_group  varchar(255) not null,
  starts_at      datetime(6)  not null,
  created_at     datetime(6)  not null,
  primary key (consumer_group)
) engine = InnoDB default character set utf8mb4 collate ${collation};
