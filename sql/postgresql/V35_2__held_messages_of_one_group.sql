-- PostgreSQL drops a condition that the index implies. With the status among the columns, a search for one group
-- therefore passed over the entries of all groups before it.
drop index if exists held_message_in_order;
create index held_message_in_order
  on held_message (consumer_group, topic, message_group, sequence nulls first, position)
  where status = 'held';
