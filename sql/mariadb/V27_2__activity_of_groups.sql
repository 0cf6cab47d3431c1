-- When a message last advanced the group. No index has this column, so an update stays in place.
alter table message_group add column active_at datetime(6);
