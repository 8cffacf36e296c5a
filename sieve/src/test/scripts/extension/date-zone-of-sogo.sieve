# SOGo writes the zone of Newfoundland with two signs.
# Pigeonhole: it runs the script, but does not take this for a zone.
require "date";
if date :zone "-03-30" "date" "time" "08:30:00" { discard; }
--- mail
Date: Fri, 2 Jan 2026 12:00:00 +0000

Text
--- result
discard
