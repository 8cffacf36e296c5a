-- Tells a row of login from an earlier one with the same values, so that a late write changes nothing.
-- Versions that do not know the column ignore it, and leave it as it is.
ALTER TABLE login ADD IF NOT EXISTS version uuid; -- new with each write
