# The command error ends the script with its message. RFC 5463 §5
require ["ihave", "variables"];
if header :matches "subject" "h*" { error "no ${0} here"; }
--- result
line 3, column 37: no harbour here
--- mail

--- result
store INBOX
