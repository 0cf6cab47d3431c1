-- One row in each growing table for each row of <numbers>, which has the columns x, id, grp and at.

insert into inbox
  (consumer_group, source, event_id, topic, message_group, sequence, fingerprint, fate, attempts,
   received_at, settled_at, message_id, delivery_attempt, queue_name, queue_offset)
select 'tests', '/shop', id, 'test', grp, x, '', 'applied', 1, at, at, id, 1, 'broker-a:9', x
  from <numbers>;

insert into message_group
  (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at, active_at)
select 'tests', 'test', id, case when mod(x, 3) = 0 then 'ended' else 'open' end,
       mod(x, 2), 0, 'worker', at, at
  from <numbers>;

insert into effect
  (consumer_group, source, event_id, name, topic, message_group, idempotency_key, state, epoch,
   owner, claimed_until, changed_at)
select 'tests', '/shop', id, 'call', 'test', grp, id, 'done', 1, '', at, at
  from <numbers>;

insert into group_history
  (consumer_group, topic, message_group, event, why, attempts, error, times, first_at, last_at)
select 'tests', 'test', id, 'duplicate', '', 0, '', 1, at, at
  from <numbers>;

insert into operator_action
  (consumer_group, topic, message_group, action, author, reason, messages, done_at)
select 'tests', 'test', grp, 'redrive', 'worker', '', 1, at
  from <numbers>;

insert into held_message
  (consumer_group, topic, message_group, position, status, why, source, event_id, fingerprint,
   message_keys, properties, body, message_id, delivery_attempt, born_at, attempts, received_at, held_at)
select 'tests', 'test', concat('dead-', id), 1, 'dead', 'rejected', '/dead', id, '',
       '', '{}', '{}', id, 1, at, 1, at, at
  from <numbers>;

insert into outbox (topic, message_group, sequence, source, event_id, type, body, sent_at)
select 'events', grp, x, '/shop', id, 't', '{}', at
  from <numbers>;

insert into outbox_group (topic, message_group, last_sequence)
select 'events', id, x
  from <numbers>;

insert into outbox_sent (topic, message_group, last_sequence)
select 'events', id, x
  from <numbers>;

insert into outbox_sent (topic, message_group, last_sequence)
select 'events', grp, max(x)
  from <numbers>
 where grp <> id
 group by grp;

insert into attempt (consumer_group, source, event_id, started, last_started_at)
select 'tests', '/lost', id, 1, at
  from <numbers>;

insert into operator_request
  (id, consumer_group, kind, author, reason, state, is_local, stop_requested, items, finished,
   failed, processed, crashes, created_at)
select id, 'tests', 'redrive', 'ann', '', 'stopped', false, false, 1, 1, 0, 1, 0, at
  from <numbers>;

insert into request_item (request_id, position, topic, message_group, target, is_started, processed)
select id, 0, 'test', grp, id, true, 1
  from <numbers>;
