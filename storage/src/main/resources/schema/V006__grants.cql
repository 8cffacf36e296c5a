-- Keys that sign grants. A few rows: a new key each day, and those before it until their grants end.
CREATE TABLE IF NOT EXISTS grant_key (
  key_id      uuid PRIMARY KEY,
  created_at  timestamp,
  public_key  blob,      -- Ed25519, 32 octets
  private_key blob       -- likewise
) WITH read_repair = 'BLOCKING';

-- When an account's sessions had to end. Rows are deleted once no grant can be older.
CREATE TABLE IF NOT EXISTS session_end (
  account_id uuid,
  ended_at   timestamp,
  credential text,       -- id of the credential, or * for all
  PRIMARY KEY (account_id, ended_at, credential)
) WITH read_repair = 'BLOCKING';
