# After a test that fails, an unknown command is an error only if it is reached. RFC 5463 §4
# Pigeonhole: accepts unknown commands only in the block of the test.
require "ihave";
if allof (not ihave "vnd.example", exists "subject") { stop; }
teleport;
--- result
store INBOX
--- mail

--- result
line 5, column 1: unknown command "teleport"
