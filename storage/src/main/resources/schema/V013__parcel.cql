-- What is in object storage. Empty unless a bucket is configured. Written conditionally only.
CREATE TABLE IF NOT EXISTS parcel (
  account_id uuid,      -- all zero for rows of the whole store
  number     bigint,    -- from 0: a label, for the email ids without their lowest eight bits
  version    uuid,      -- random, new with each change
  value      blob,      -- a message of culver/storage/v1/parcel.proto
  PRIMARY KEY (account_id, number)
) WITH read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};
