-- What lists need of old mail, whose whole metas are in a bucket. The key is that of message_meta.
-- Rows stay for years, so they are worth a slower compression. Lists read many neighbours at once.
CREATE TABLE IF NOT EXISTS slim_meta (
  account_id uuid,
  bucket     bigint,    -- email_id without its lowest eight bits
  email_id   bigint,
  meta       blob,      -- a part of culver.model.v1.MessageMeta
  PRIMARY KEY ((account_id, bucket), email_id)
) WITH read_repair = 'BLOCKING'
  AND compression = {'class': 'ZstdCompressor', 'chunk_length_in_kb': 128, 'compression_level': 9};

-- A small message repeats the header of its meta, and neighbours repeat each other. These statements
-- rewrite nothing: they apply to the files of later compactions.
ALTER TABLE message_meta WITH compression = {'class': 'ZstdCompressor', 'chunk_length_in_kb': 32};
ALTER TABLE sort_keys WITH compression = {'class': 'ZstdCompressor', 'chunk_length_in_kb': 64, 'compression_level': 9};
ALTER TABLE parcel WITH compression = {'class': 'ZstdCompressor', 'chunk_length_in_kb': 16};
