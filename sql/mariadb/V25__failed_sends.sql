-- The failed sends of a topic's relay, for operators. The row is outdated once every unsent message is newer than failed_at.
create table if not exists outbox_failure (
  topic        varchar(127)  not null,
  failed_sends bigint        not null,
  last_error   varchar(2000) not null,
  failed_at    datetime(6)   not null,
  primary key (topic)
) engine = InnoDB default character set utf8mb4 collate ${collation};
