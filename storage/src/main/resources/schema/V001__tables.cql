-- The first tables. docs/internals/data-model.md lists the queries that each one serves.

-- One partition per account: its log entries, and above them the HEAD row (seq = 9223372036854775807).
-- Written by conditional batches only.
CREATE TABLE IF NOT EXISTS account_log (
  account_id     uuid,
  seq            bigint,
  head_seq       bigint,    -- HEAD row: number of the last entry
  head_commit    uuid,      -- HEAD row: commit of the last entry
  head_hash      uuid,      -- HEAD row: hash of the last entry
  checkpoint_seq bigint,    -- HEAD row: last entry that the checkpoint contains
  root_id        uuid,      -- HEAD row: root object of the checkpoint
  previous_root  uuid,      -- HEAD row: root before that
  floor_seq      bigint,    -- HEAD row: entries up to this one are trimmed
  status         tinyint,   -- HEAD row: 0 if the log accepts changes
  format         smallint,  -- HEAD row: format of the entries
  commit_id      uuid,      -- entries: commit that wrote it
  entry          blob,      -- entries: the encoded entry
  PRIMARY KEY (account_id, seq)
) WITH CLUSTERING ORDER BY (seq DESC)
  AND read_repair = 'BLOCKING'
  AND compaction = {'class': 'LeveledCompactionStrategy'};

-- Checkpoint objects in chunks. Each is written once and deleted as a whole.
CREATE TABLE IF NOT EXISTS account_object (
  account_id uuid,
  shard      tinyint,   -- highest four bits of the object id
  object_id  uuid,
  chunk      int,
  chunks     int,       -- number of chunks
  octets     blob,
  PRIMARY KEY ((account_id, shard), object_id, chunk)
) WITH read_repair = 'BLOCKING';

-- Metas of messages, written once.
CREATE TABLE IF NOT EXISTS message_meta (
  account_id uuid,
  bucket     bigint,    -- email_id without its lowest eight bits
  email_id   bigint,
  meta       blob,      -- culver.model.v1.MessageMeta
  PRIMARY KEY ((account_id, bucket), email_id)
) WITH read_repair = 'BLOCKING';

-- Octets of messages, written once. They are compressed already: min_compress_ratio lets Cassandra
-- store them as they are, but with the checksums that come with compression.
CREATE TABLE IF NOT EXISTS blob_chunk (
  blob_id uuid,
  part    int,          -- chunk / 64
  chunk   int,
  octets  blob,
  PRIMARY KEY ((blob_id, part), chunk)
) WITH read_repair = 'BLOCKING'
  AND compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': 64, 'min_compress_ratio': 1.5};

-- Login names. Written conditionally only.
CREATE TABLE IF NOT EXISTS login (
  login         text PRIMARY KEY,
  account_id    uuid,
  password_hash text
) WITH read_repair = 'BLOCKING';
