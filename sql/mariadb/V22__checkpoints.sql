-- The offset below which this database has the result of every message of a queue. A rewind after lost commits
-- starts there. While exact is false, later offsets may have been acknowledged without a record.
-- No later message was stored by the broker before sent_at.
create table if not exists queue_checkpoint (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  next_offset    bigint       not null,
  exact          boolean      not null,
  sent_at        datetime(6) not null,
  advanced_at    datetime(6) not null,
  primary key (consumer_group, topic, queue_name)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- Offsets beyond the checkpoint that no recent applied row of the inbox shows, such as those of duplicates.
create table if not exists settled_offset (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  queue_offset   bigint       not null,
  primary key (consumer_group, topic, queue_name, queue_offset)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- What the checkpoints of a topic share: when the inbox was last read, when offsets were last skipped on purpose,
-- and when lost commits were last rewound or accepted. retention_seconds is null if workers delete no inbox rows.
create table if not exists topic_checkpoint (
  consumer_group    varchar(255) not null,
  topic             varchar(127) not null,
  scanned_at        datetime(6) not null,
  gaps_at           datetime(6),
  resolved_at       datetime(6),
  retention_seconds bigint,
  primary key (consumer_group, topic)
) engine = InnoDB default character set utf8mb4 collate ${collation};

-- Lost commits that are neither rewound nor accepted. claimed_at is when a worker began an automatic rewind.
create table if not exists commit_loss (
  consumer_group varchar(255)  not null,
  topic          varchar(127)  not null,
  evidence       varchar(2000) not null,
  detected_at    datetime(6) not null,
  reset_to       datetime(6) not null,
  claimed_at     datetime(6),
  primary key (consumer_group, topic)
) engine = InnoDB default character set utf8mb4 collate ${collation};
