-- As for every other key (V8.1).
alter table digest_owner
  alter column consumer_group type varchar(255) collate "C";

-- Looks for digests with a snapshot of its own, because it is volatile. A statement that has just written an inbox row
-- thereby sees the digest of a row that was deleted after the statement began.
-- Its plan must use the index even if it was made for an empty table.
create or replace function has_inbox_digest(id_highs bigint[]) returns boolean
  language plpgsql volatile
  set search_path from current
  set enable_seqscan = off
  set plan_cache_mode = force_generic_plan
as $$
begin
  return exists (select 1 from inbox_digest where id_high = any(id_highs));
end
$$;

-- It runs with its caller's rights.
grant execute on function has_inbox_digest(bigint[]) to public;
