-- The last message of each queue that pull mode has finished. If the broker has another message at this offset, or
-- none, it has lost messages and uses their offsets again.
create table if not exists queue_bookmark (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  queue_offset   bigint       not null,
  log_offset     bigint       not null,
  stored_at      datetime(6)  not null,
  primary key (consumer_group, topic, queue_name)
) engine = InnoDB default character set utf8mb4 collate ${collation};
