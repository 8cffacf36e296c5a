-- Deleted accounts whose data still exist.
CREATE TABLE IF NOT EXISTS deleted_account (
  account_id    uuid PRIMARY KEY,
  login         text,
  password_hash text,
  deleted_at    timestamp
) WITH read_repair = 'BLOCKING';
