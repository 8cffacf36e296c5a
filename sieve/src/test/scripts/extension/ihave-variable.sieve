# The names of extensions are constant. RFC 5463 §4
# Pigeonhole: takes the text for the name of an unknown extension.
require ["ihave", "variables"];
if ihave "${name}" { stop; }
--- result
line 4, column 4: the name of an extension must not have variables
