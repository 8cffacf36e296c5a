-- The threads of replies, by their Message-ID. A later reply takes over a slot, so no row is ever deleted alone.
CREATE TABLE IF NOT EXISTS thread_link (
  account_id uuid,
  slot       int,       -- the lowest 18 bits of message
  message    bigint,    -- a hash of the Message-ID
  thread     bigint,
  PRIMARY KEY (account_id, slot)
) WITH read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};
