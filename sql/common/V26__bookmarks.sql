-- The last message of each queue that pull mode has finished. If the broker has another message at this offset, or
-- none, it has lost messages and uses their offsets again.
create table queue_bookmark (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  queue_offset   bigint       not null,
  log_offset     bigint       not null,
  stored_at      timestamp(6) with time zone not null,
  constraint queue_bookmark_pk primary key (consumer_group, topic, queue_name)
);
