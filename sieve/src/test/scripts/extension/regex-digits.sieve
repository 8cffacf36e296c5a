# People write \d for a digit, as in most other languages.
# Pigeonhole: its library takes \d for the letter.
require ["regex", "fileinto"];
if header :regex "subject" "^\\D+\\d{4}$" { fileinto "digits"; }
if header :regex "x-word" "\\d" { fileinto "no: a letter"; }
--- mail
Subject: Invoice 2041
X-Word: good day

Text
--- result
store digits
