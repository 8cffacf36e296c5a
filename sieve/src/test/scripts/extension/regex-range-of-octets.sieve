# Where case counts, a range from a small letter to a capital descends.
require "regex";
if header :comparator "i;octet" :regex "subject" "[a-Z]" { stop; }
--- result
line 3, column 4: the regular expression has a range that descends: "[a-Z]"
