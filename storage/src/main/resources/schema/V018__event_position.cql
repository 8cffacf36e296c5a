-- Accounts with events that some receiver waits for. Written conditionally.
-- A row that returns only repeats events, so tombstones are kept briefly.
CREATE TABLE IF NOT EXISTS event_position (
  account_id uuid PRIMARY KEY,
  version    uuid,  -- random, new with each change
  positions  blob   -- EventPositions of receivers.proto
) WITH read_repair = 'BLOCKING'
  AND gc_grace_seconds = 10800
  AND compaction = {'class': 'LeveledCompactionStrategy'};
