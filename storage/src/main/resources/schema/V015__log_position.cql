-- Accounts whose logs have entries that a receiver waits for. Written conditionally only.
-- Rows come and go all the time. One that returns only repeats entries, so tombstones are kept briefly.
CREATE TABLE IF NOT EXISTS log_position (
  receiver   int,     -- 1: the spam filter
  slice      int,     -- the lowest ten bits of account_id
  account_id uuid,
  version    uuid,    -- random, new with each change
  turn       uuid,    -- random, new whenever a node has sent something
  known_seq  bigint,  -- the last entry that the receiver has processed whole
  part       bigint,  -- how far it is within the next one
  last_base  bigint,  -- the latest head to which a commit for the receiver was about to be appended
  PRIMARY KEY ((receiver, slice), account_id)
) WITH read_repair = 'BLOCKING'
  AND gc_grace_seconds = 10800
  AND compaction = {'class': 'LeveledCompactionStrategy'};
