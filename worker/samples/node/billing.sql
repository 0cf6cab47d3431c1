create table account (customer text primary key, total numeric(19, 2) not null default 0);
create table booked (idempotency_key text primary key, booked_at timestamptz not null default now());
insert into account (customer) values ('c-7');
