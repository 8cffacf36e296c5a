-- The files that form the copy of an account's search index. Written conditionally only.
CREATE TABLE IF NOT EXISTS index_manifest (
  account_id uuid PRIMARY KEY,
  version    uuid,      -- random, new with each change
  manifest   blob       -- culver.storage.v1.StoredIndex
) WITH read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};
