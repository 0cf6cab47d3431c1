-- Redrives, replays and reconciliations. The owner processes the items in order, while it renews its lease.
-- A local request runs with the handler of an operator's process, so no worker may continue it.
create table operator_request (
  id             varchar(36)                 not null,
  consumer_group varchar(255)                not null,
  kind           varchar(20)                 not null,
  author         varchar(255)                not null,
  reason         varchar(4000)               not null,
  canaries       integer,
  rate           double precision,
  state          varchar(20)                 not null,
  is_local       boolean                     not null,
  stop_requested boolean                     not null,
  items          integer                     not null,
  finished       integer                     not null,
  failed         integer                     not null,
  processed      integer                     not null,
  crashes        integer                     not null,
  owner          varchar(300),
  leased_until   timestamp(6) with time zone,
  created_at     timestamp(6) with time zone not null,
  constraint operator_request_pk primary key (id)
);

create index operator_request_by_state on operator_request (consumer_group, state, created_at);

-- The groups, dead letters or effects of a request. status is null until the item has a result.
create table request_item (
  request_id     varchar(36)  not null,
  position       integer      not null,
  topic          varchar(127) not null,
  message_group  varchar(255) not null,
  target         varchar(400) not null,
  parked_for     varchar(40),
  is_started     boolean      not null,
  action_number  bigint,
  processed      integer      not null,
  status         varchar(20),
  detail         varchar(4000),
  held_count     integer,
  group_state    varchar(20),
  constraint request_item_pk primary key (request_id, position)
);

create index request_item_by_group on request_item (message_group);

-- Every handler that a worker of the consumer group has had.
create table consumer_handler (
  consumer_group varchar(255) not null,
  name           varchar(255) not null,
  constraint consumer_handler_pk primary key (consumer_group, name)
);
