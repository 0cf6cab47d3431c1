-- Up to which offset the workers have settled each queue. Unlike the broker's offset in queue_progress, an unordered
-- delivery does not advance it. Queue -1 stands for the retry topic of a broker.
create table if not exists queue_position (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  broker         varchar(127) not null,
  queue          integer      not null,
  next_offset    bigint       not null,
  unordered_at   datetime(6),
  claimed_by     varchar(36),
  claimed_at     datetime(6),
  primary key (consumer_group, topic, broker, queue)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- Messages that the broker delivered without locking their queue. They wait here until their offset is next.
create table if not exists unordered_message (
  consumer_group   varchar(255) not null,
  topic            varchar(127) not null,
  broker           varchar(127) not null,
  queue            integer      not null,
  queue_offset     bigint       not null,
  message_id       varchar(200) not null,
  status           varchar(20)  not null,
  message_group    mediumtext   not null,
  tag              mediumtext,
  message_keys     mediumtext   not null,
  properties       mediumtext   not null,
  body             mediumblob   not null,
  delivery_attempt integer      not null,
  born_at          datetime(6)  not null,
  primary key (consumer_group, topic, broker, queue, queue_offset, message_id)
) engine = InnoDB default character set utf8mb4 collate ${collation};
