-- Finds the old rows of automatic redrives.
alter table operator_action add index operator_action_by_author (author, consumer_group, done_at);
