-- Limits this index to queries that name a state, for the reason given in V23.2.
drop index if exists effect_by_age;
create index effect_by_age on effect (consumer_group, state, changed_at) where state is not null;
