-- Run this once, before the worker starts. A handler must not change the schema while it handles a message.
create table points_account (
  consumer_group varchar(255) not null,
  customer       varchar(250) not null,
  points         bigint       not null,
  primary key (consumer_group, customer)
);
