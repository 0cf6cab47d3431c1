-- No constraint prevents a repeated step, so that tests can see it.
create table step_row (
  id       serial primary key,
  writer   varchar(20) not null,
  customer varchar(20) not null,
  step     integer     not null,
  pid      bigint      not null
);

-- Steps after last_step wait in their transaction. The last step of the rejected customer fails.
create table test_control (
  last_step         integer     not null,
  rejected_customer varchar(20) not null
);

insert into test_control values (0, 'c0');
