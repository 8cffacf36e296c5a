# The name of the draft stands for imap4flags.
# Pigeonhole: it knows this name only if its operator has enabled it.
require "imapflags";
addflag "\\Seen";
--- result
store INBOX flags [\Seen]
