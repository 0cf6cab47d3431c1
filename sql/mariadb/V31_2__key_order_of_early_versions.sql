-- Versions before 0.3.0 recorded no rules, and did not sort the keys of a message. A consumer group in which an
-- operator has only paused groups has no keys yet, and counts as new.
insert ignore into consumer_rule (consumer_group, name, setting, changed_at)
select used.consumer_group, 'key-order', 'as-sent', utc_timestamp(6)
  from (select consumer_group from worker
        union
        select distinct consumer_group from message_group) used
 where not exists (select 1 from consumer_rule recorded
                    where recorded.consumer_group = used.consumer_group and recorded.name = 'key-order')
   and (exists (select 1 from worker where worker.consumer_group = used.consumer_group)
        or exists (select 1 from inbox where inbox.consumer_group = used.consumer_group)
        or exists (select 1 from held_message held where held.consumer_group = used.consumer_group)
        or exists (select 1 from message_group known
                    where known.consumer_group = used.consumer_group
                      and (known.state <> 'paused' or known.last_sequence <> 0)));
