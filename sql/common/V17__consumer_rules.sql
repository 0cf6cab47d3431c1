-- The rules with which the latest worker of a consumer group started, such as dedup-key.
create table consumer_rule (
  consumer_group varchar(255)                not null,
  name           varchar(40)                 not null,
  setting        varchar(1000000)            not null,
  changed_at     timestamp(6) with time zone not null,
  constraint consumer_rule_pk primary key (consumer_group, name)
);
