-- The offset below which this database has the result of every message of a queue. A rewind after lost commits
-- starts there. While exact is false, later offsets may have been acknowledged without a record.
-- No later message was stored by the broker before sent_at.
create table queue_checkpoint (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  next_offset    bigint       not null,
  exact          boolean      not null,
  sent_at        timestamp(6) with time zone not null,
  advanced_at    timestamp(6) with time zone not null,
  constraint queue_checkpoint_pk primary key (consumer_group, topic, queue_name)
);

-- Offsets beyond the checkpoint that no recent applied row of the inbox shows, such as those of duplicates.
create table settled_offset (
  consumer_group varchar(255) not null,
  topic          varchar(127) not null,
  queue_name     varchar(140) not null,
  queue_offset   bigint       not null,
  constraint settled_offset_pk primary key (consumer_group, topic, queue_name, queue_offset)
);

-- What the checkpoints of a topic share: when the inbox was last read, when offsets were last skipped on purpose,
-- and when lost commits were last rewound or accepted. retention_seconds is null if workers delete no inbox rows.
create table topic_checkpoint (
  consumer_group    varchar(255) not null,
  topic             varchar(127) not null,
  scanned_at        timestamp(6) with time zone not null,
  gaps_at           timestamp(6) with time zone,
  resolved_at       timestamp(6) with time zone,
  retention_seconds bigint,
  constraint topic_checkpoint_pk primary key (consumer_group, topic)
);

-- Lost commits that are neither rewound nor accepted. claimed_at is when a worker began an automatic rewind.
create table commit_loss (
  consumer_group varchar(255)  not null,
  topic          varchar(127)  not null,
  evidence       varchar(2000) not null,
  detected_at    timestamp(6) with time zone not null,
  reset_to       timestamp(6) with time zone not null,
  claimed_at     timestamp(6) with time zone,
  constraint commit_loss_pk primary key (consumer_group, topic)
);
