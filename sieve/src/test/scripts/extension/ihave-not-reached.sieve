# A test that has not run enables nothing. RFC 5463 §4
# Pigeonhole: enables extensions when it compiles the script.
require ["ihave", "fileinto"];
if anyof (exists "subject", ihave "copy") { fileinto :copy "Archive"; }
--- mail

--- result
store Archive
store INBOX
--- mail
Subject: harbour

--- result
line 4, column 54: :copy is used before ihave "copy" has succeeded
