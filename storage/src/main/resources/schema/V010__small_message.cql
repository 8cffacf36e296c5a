-- Small messages beside their metas. Versions that do not know the column do not find these messages.
ALTER TABLE message_meta ADD IF NOT EXISTS octets blob; -- the only chunk, as in blob_chunk; absent: it is there
