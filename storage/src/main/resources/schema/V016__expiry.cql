-- Accounts whose Trash or Junk is emptied.
CREATE TABLE IF NOT EXISTS expiry (
  account_id uuid PRIMARY KEY,
  trash_days int,   -- 0: never; absent: as for other accounts
  junk_days  int,
  last_check blob   -- what the last check found in these mailboxes
) WITH read_repair = 'BLOCKING';
