-- The rules with which the latest worker of a consumer group started, such as dedup-key.
create table if not exists consumer_rule (
  consumer_group varchar(255) not null,
  name           varchar(40)  not null,
  setting        mediumtext   not null,
  changed_at     datetime(6)  not null,
  primary key (consumer_group, name)
) engine = InnoDB default character set utf8mb4 collate ${collation};
