-- A topic that an operator has removed from its consumer group.
create table if not exists removed_topic (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  primary key (consumer_group, topic)
) engine = InnoDB default character set utf8mb4 collate ${collation};
