-- Messages that were acknowledged before they were settled, so that they do not block their queue. The table has no
-- foreign key to message_group, because a running handler has locked that row.
create table if not exists deferred_message (
  consumer_group   varchar(255)  not null,
  topic            varchar(127)  not null,
  message_group    varchar(255)  not null,
  position         bigint        not null auto_increment,
  source           varchar(1024) not null,
  event_id         varchar(255)  not null,
  tag              mediumtext,
  message_keys     mediumtext    not null,
  properties       mediumtext    not null,
  body             mediumblob    not null,
  body_size        integer       not null,
  message_id       varchar(200)  not null,
  delivery_attempt integer       not null,
  queue_name       varchar(255),
  queue_offset     bigint,
  born_at          datetime(6)   not null,
  received_at      datetime(6)   not null,
  due_at           datetime(6)   not null,
  primary key (consumer_group, topic, message_group, position),
  index deferred_message_position (position)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- The worker that continues a group from its deferred messages.
create table if not exists deferred_claim (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  message_group  varchar(255) not null,
  owner          varchar(36)  not null,
  renewed_at     datetime(6)   not null,
  primary key (consumer_group, topic, message_group)
) engine = InnoDB default character set utf8mb4 collate ${collation};
