-- What SORT and THREAD compare of each message. The key is that of message_meta, so that both rows
-- are written as one mutation.
CREATE TABLE IF NOT EXISTS sort_keys (
  account_id uuid,
  bucket     bigint,    -- email_id without its lowest eight bits
  email_id   bigint,
  value      blob,      -- culver.storage.v1.SortKeys
  PRIMARY KEY ((account_id, bucket), email_id)
) WITH read_repair = 'BLOCKING';
