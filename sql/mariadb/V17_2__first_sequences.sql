-- The number with which a group started. Null in older rows; it can also be null if the group started at 1.
alter table message_group add column first_sequence bigint;
