create table shop_order (
  id       varchar(40) primary key,
  customer varchar(40) not null,
  euros    integer     not null
);

create table points_entry (
  id       serial primary key,
  customer varchar(40) not null,
  points   integer     not null
);
