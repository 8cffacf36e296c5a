-- The login history of each account. Written conditionally only.
CREATE TABLE IF NOT EXISTS login_history (
  account_id uuid PRIMARY KEY,
  version    uuid,       -- random, new with each change
  last_login timestamp,  -- the last successful login
  logins     blob        -- culver.storage.v1.LoginHistory
) WITH read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};
