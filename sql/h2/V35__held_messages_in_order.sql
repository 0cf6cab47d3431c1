-- Finds a group's next held message without reading the others.
create index if not exists held_message_in_order
  on held_message (consumer_group, status, topic, message_group, sequence nulls first, position);
