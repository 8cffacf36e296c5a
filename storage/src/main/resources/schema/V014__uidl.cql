-- What keeps the unique ids of POP3 from changing. Empty for most accounts.
CREATE TABLE IF NOT EXISTS uidl (
  account_id uuid,
  page       int,       -- 0: former values of UIDVALIDITY; from 1: kept ids, for 512 UIDs each
  value      blob,      -- a culver.model.v1.Uidls
  PRIMARY KEY (account_id, page)
) WITH read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};
