# Zeros before the number of a match value do not count. RFC 5229 §3.2
require ["variables", "fileinto"];
if string :matches "x-Archive" "*-*" { fileinto "${00002}"; }
--- result
store Archive
