-- Accounts whose past is kept for a time of their own.
CREATE TABLE IF NOT EXISTS retention (
  account_id uuid PRIMARY KEY,
  period     bigint,     -- in milliseconds; absent: as that of other accounts
  changed_at timestamp,  -- when the period was set
  kept_from  timestamp   -- what is older may be deleted already
) WITH read_repair = 'BLOCKING';
