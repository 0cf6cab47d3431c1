-- A program may use a newer schema if it has the migration that this table names. A migration that older programs
-- do not tolerate starts by setting oldest_version to its own number.
create table if not exists schema_compatibility (
  id             integer not null,
  oldest_version varchar(50) not null,
  primary key (id)
) engine = InnoDB default character set utf8mb4 collate ${collation};

insert ignore into schema_compatibility (id, oldest_version) values (1, '18.2');
