# Extended regular expressions match any part of a text. draft-murchison-sieve-regex §3
require ["regex", "fileinto", "envelope", "body", "variables"];
if address :regex ["to", "cc"] "^me(\\+.*)?@example\\.org$" { fileinto "address"; }
if envelope :regex :domain "from" "^(example|test)\\.(com|net)$" { fileinto "envelope"; }
if header :regex "subject" "^[^[:digit:]]+[0-9]{3,4}$" { fileinto "classes"; }
if header :regex "subject" "INVOICE [A-Z]o" { fileinto "any case"; }
if header :regex "subject" "^[[:upper:]]{7}" { fileinto "capitals in any case"; }
if header :regex :comparator "i;octet" "subject" "^[^[:lower:]]+$" { fileinto "no: shouting"; }
if header :regex "subject" "[^A-Z]nvoice" { fileinto "no: negated in any case"; }
if header :regex "subject" "no[\\.]" { fileinto "backslash in brackets"; }
if header :regex "subject" "no[]a.-]" { fileinto "bracket and hyphen"; }
if header :regex "subject" "[[.n.]][[=o=]]" { fileinto "collating"; }
if header :regex "subject" "\\<no\\>\\W\\s\\w+\\b" { fileinto "words"; }
if header :regex "subject" "^(x|)Inv+?o{,2}i**ce" { fileinto "odd repetitions"; }
if header :regex "subject" "" { fileinto "empty"; }
if header :regex "absent" "" { fileinto "no: absent"; }
if body :regex "first.*second" { fileinto "dot matches line ends"; }
if body :regex "^second" { fileinto "no: anchors at lines"; }
if body :regex "1) " { fileinto "lone parenthesis"; }
if string :regex :comparator "i;octet" "ay" "Ax|[Aa]y" { fileinto "common beginnings"; }
if string :regex :comparator "i;octet" "ay" "[Aa]x|Ay" { fileinto "no: common beginnings"; }
--- mail
To: me+shop@example.org
Subject: Invoice no. 2041

1) first
second
--- result
store address
store envelope
store classes
store any case
store capitals in any case
store backslash in brackets
store bracket and hyphen
store collating
store words
store odd repetitions
store empty
store dot matches line ends
store lone parenthesis
store common beginnings
