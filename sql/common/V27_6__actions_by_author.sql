-- Finds the old rows of automatic redrives.
create index operator_action_by_author on operator_action (author, consumer_group, done_at);
