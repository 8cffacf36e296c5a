# While all tested extensions exist, errors are found before the script runs.
require "ihave";
if allof (ihave "fileinto", exists "x-absent") { fileinot "Archive"; }
--- result
line 3, column 50: unknown command "fileinot"
