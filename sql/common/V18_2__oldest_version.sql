-- A program may use a newer schema if it has the migration that this table names. A migration that older programs
-- do not tolerate starts by setting oldest_version to its own number.
create table schema_compatibility (
  id             integer not null,
  oldest_version varchar(50) not null,
  constraint schema_compatibility_pk primary key (id)
);

insert into schema_compatibility (id, oldest_version) values (1, '18.2');
