-- The data centre in which all accounts are written: one row, with id 0. Written conditionally only.
CREATE TABLE IF NOT EXISTS home (
  id         int PRIMARY KEY,
  datacenter text
) WITH read_repair = 'BLOCKING';
