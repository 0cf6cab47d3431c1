-- When workers last saw the topic's offsets start again. The offsets of older inbox rows belong to a deleted topic.
alter table topic_checkpoint add column recreated_at timestamp(6) with time zone;
