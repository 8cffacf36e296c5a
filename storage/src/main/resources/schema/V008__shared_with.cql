-- Which accounts have shared mailboxes with which users. The rights are in the logs of the accounts.
CREATE TABLE IF NOT EXISTS shared_with (
  user_id     uuid,      -- 0 for all users
  owner_id    uuid,
  owner_login text,
  PRIMARY KEY (user_id, owner_id)
) WITH read_repair = 'BLOCKING';
