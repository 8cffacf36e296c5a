-- Credentials that accounts have besides their passwords. Written conditionally only.
CREATE TABLE IF NOT EXISTS credential (
  account_id uuid,
  id         text,
  value      blob,      -- culver.storage.v1.Credential
  PRIMARY KEY (account_id, id)
) WITH read_repair = 'BLOCKING';
