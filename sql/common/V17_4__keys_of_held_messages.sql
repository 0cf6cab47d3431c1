-- message_format is plain, structured or undecodable; null in older rows.
-- rising_sequence replaces sequence for a message that does not wait for missing numbers.
alter table held_message add column message_format varchar(20);
alter table held_message add column rising_sequence bigint;
