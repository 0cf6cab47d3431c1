-- The failed sends of a topic's relay, for operators. The row is outdated once every unsent message is newer than failed_at.
create table outbox_failure (
  topic        varchar(127)                not null,
  failed_sends bigint                      not null,
  last_error   varchar(2000)               not null,
  failed_at    timestamp(6) with time zone not null,
  constraint outbox_failure_pk primary key (topic)
);
