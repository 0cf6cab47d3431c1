-- Versions before 0.3.0 recorded no rules, and gave each message without a group its own, named after its message id.
-- Such a message is held in that group, or has left it ended. The group is kept longer than the inbox row.
insert ignore into consumer_rule (consumer_group, name, setting, changed_at)
select used.consumer_group, 'group-key', 'message', utc_timestamp(6)
  from (select distinct consumer_group from message_group) used
 where not exists (select 1 from consumer_rule recorded
                    where recorded.consumer_group = used.consumer_group and recorded.name = 'group-key')
   and (exists (select 1 from held_message held
                 where held.consumer_group = used.consumer_group and held.message_group = held.message_id)
        or exists (select 1 from message_group known
                    where known.consumer_group = used.consumer_group
                      and known.state = 'ended' and known.last_sequence = 0
                      and not exists (select 1 from inbox settled
                                       where settled.consumer_group = known.consumer_group
                                         and settled.topic = known.topic
                                         and settled.message_group = known.name
                                         and settled.message_id <> known.name)));
