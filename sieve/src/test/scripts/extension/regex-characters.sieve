# Expressions match characters, and :quoteregex makes a text match itself.
# Pigeonhole: matches octets, and has no :quoteregex.
require ["regex", "variables", "fileinto"];
if header :regex "subject" "^Gr(.)[ßs]e (.) " { fileinto "${1}${2}"; }
if header :regex "subject" "GRÜ" { fileinto "no: only ASCII has a case"; }
set :quoteregex "quoted" "(1+1)*[2]? ^$|{3}\\.";
if header :regex "subject" " ${quoted}$" { fileinto "quoted"; }
--- mail
Subject: Grüße 🙂 (1+1)*[2]? ^$|{3}\.

--- result
store ü🙂
store quoted
