# A value that is folded keeps one space at the fold. RFC 5322 §2.2.3
require ["editheader", "fileinto"];
addheader "X-Note" text:
first
 second
.
;
if header "X-Note" "first second" { fileinto "Archive"; }
--- mail
Subject: folds

Hello
--- result
store Archive
  X-Note: first second
  Subject: folds
