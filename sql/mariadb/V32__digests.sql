-- What remains of an event after its inbox row has expired. It has no text of the user's.
-- A second index would exceed 120 bytes for each row.
create table if not exists inbox_digest (
  id_high         bigint   not null,
  id_low          bigint   not null,
  owner_number    integer  not null,
  settled_minute  integer  not null,
  content_hash    integer  not null,
  json_hash       integer  not null,
  type_hash       integer  not null,
  fate_code       smallint not null,
  hashed_as_bytes smallint not null,
  primary key (id_high, id_low)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- The consumer groups of the digests. Events that were settled before forgotten_before may have no digest.
-- The search for expired digests has come to the id swept_to, and last ended at swept_at.
create table if not exists digest_owner (
  number           integer      not null auto_increment,
  consumer_group   varchar(255) not null,
  forgotten_before datetime(6),
  swept_to         bigint,
  swept_at         datetime(6),
  primary key (consumer_group),
  unique index digest_owner_by_number (number)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- Earlier versions have deleted inbox rows without a digest, by default after seven days.
insert ignore into digest_owner (consumer_group, forgotten_before)
select consumer_group,
       taken_at - interval coalesce((select min(retention_seconds) from topic_checkpoint known
                                      where known.consumer_group = purged.consumer_group), 604800) second
  from purge_turn purged;
