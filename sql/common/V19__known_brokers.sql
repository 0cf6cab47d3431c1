-- The brokers that have served a consumer group's topic. RocketMQ forgets a dead broker, so only this table shows that
-- one is missing. A row stays until an operator retires the broker.
create table known_broker (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  broker         varchar(127) not null,
  missing_since  timestamp(6) with time zone,
  constraint known_broker_pk primary key (consumer_group, topic, broker)
);
