-- A topic that an operator has removed from its consumer group.
create table removed_topic (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  constraint removed_topic_pk primary key (consumer_group, topic)
);
