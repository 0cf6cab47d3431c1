-- The copy of the source table "stock".
create table stock_copy (
  id   bigint primary key,
  qty  integer,
  note text
);
