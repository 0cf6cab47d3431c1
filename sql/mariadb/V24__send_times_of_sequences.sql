-- The latest time of sending of a settled message with a sequence number; 0 if it is unknown.
-- A message that was sent later cannot be a repeated delivery, even if the inbox has forgotten its number.
alter table message_group add column sent_millis bigint default 0 not null;
