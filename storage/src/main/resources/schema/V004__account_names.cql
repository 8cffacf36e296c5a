-- Accounts with several names, and disabled ones. Versions that do not know the new columns ignore them.
ALTER TABLE login ADD IF NOT EXISTS names frozen<list<text>>; -- the main name, then aliases; absent: login is the only one
ALTER TABLE login ADD IF NOT EXISTS disabled boolean;         -- absent: no
ALTER TABLE deleted_account ADD IF NOT EXISTS names frozen<list<text>>;
ALTER TABLE deleted_account ADD IF NOT EXISTS disabled boolean;

-- Names that accounts have or want. A name belongs to the row of login if that lists it. Written conditionally only.
CREATE TABLE IF NOT EXISTS account_name (
  name    text PRIMARY KEY,
  login   text,      -- key of a row of login
  claimed timeuuid
) WITH read_repair = 'BLOCKING';
