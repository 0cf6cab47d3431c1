-- Up to which offset the workers have settled each queue. Unlike the broker's offset in queue_progress, an unordered
-- delivery does not advance it. Queue -1 stands for the retry topic of a broker.
create table queue_position (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  broker         varchar(127) not null,
  queue          integer      not null,
  next_offset    bigint       not null,
  unordered_at   timestamp(6) with time zone,
  claimed_by     varchar(36),
  claimed_at     timestamp(6) with time zone,
  constraint queue_position_pk primary key (consumer_group, topic, broker, queue)
);

-- Messages that the broker delivered without locking their queue. They wait here until their offset is next.
create table unordered_message (
  consumer_group   varchar(255) not null,
  topic            varchar(127) not null,
  broker           varchar(127) not null,
  queue            integer      not null,
  queue_offset     bigint       not null,
  message_id       varchar(200) not null,
  status           varchar(20)  not null,
  message_group    varchar(32768) not null,
  tag              varchar(32768),
  message_keys     varchar(32768) not null,
  properties       varchar(1000000) not null,
  body             bytea        not null,
  delivery_attempt integer      not null,
  born_at          timestamp(6) with time zone not null,
  constraint unordered_message_pk primary key (consumer_group, topic, broker, queue, queue_offset, message_id)
);
