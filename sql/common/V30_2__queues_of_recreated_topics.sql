-- Each queue's checkpoint now says which inbox rows belong to a deleted topic. Until here, only the topic's said so.
update queue_checkpoint
   set reused_from = 0,
       reused_at = (select t.recreated_at
                      from topic_checkpoint t
                     where t.consumer_group = queue_checkpoint.consumer_group and t.topic = queue_checkpoint.topic)
 where exists (select 1
                 from topic_checkpoint t
                where t.consumer_group = queue_checkpoint.consumer_group and t.topic = queue_checkpoint.topic
                  and t.recreated_at is not null
                  and (queue_checkpoint.reused_at is null or queue_checkpoint.reused_at < t.recreated_at));
