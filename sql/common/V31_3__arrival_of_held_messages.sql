-- Rows from before migration 9 lack the time of arrival.
update held_message set received_at = held_at where received_at is null;
