-- Small records that belong to no account, such as administrators, domains and tasks.
CREATE TABLE IF NOT EXISTS registry (
  section text,
  name    text,
  value   blob,   -- at most 256 KiB
  PRIMARY KEY (section, name)
) WITH read_repair = 'BLOCKING';
