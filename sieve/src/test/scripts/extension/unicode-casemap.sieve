# Texts are compared in title case, and decomposed. RFC 5051 §2
# Pigeonhole: has no such comparator.
require ["comparator-i;unicode-casemap", "variables", "relational", "fileinto"];
if header :comparator "i;unicode-casemap" :is "subject" "grüße aus αθήνα" { fileinto "is"; }
if header :comparator "i;unicode-casemap" :contains "subject" "Grüße" { fileinto "contains"; }
if header :comparator "i;unicode-casemap" :contains "subject" "grüsse" { fileinto "no: ß stays"; }
if header :contains "subject" "Grüße" { fileinto "no: ASCII"; }
if header :comparator "i;unicode-casemap" :matches "subject" "gr?ß? * αθ*" { fileinto "${1},${2},${3},${4}"; }
if string :comparator "i;unicode-casemap" :is "ü" "Ü" { fileinto "decomposed"; }
if string :comparator "i;unicode-casemap" :is "Ǆ" "ǆ" { fileinto "digraph"; }
if string :comparator "i;unicode-casemap" :matches "abc" "a＊" { fileinto "no: a wide star is no wildcard"; }
if string :comparator "i;unicode-casemap" :matches "a*" "a＊" { fileinto "wide star"; }
if string :comparator "i;unicode-casemap" :value "lt" "ä" "B" { fileinto "order"; }
--- mail
Subject: GRÜßE aus ΑΘΉΝΑ

--- result
store is
store contains
store Ü,E,aus,ΉΝΑ
store decomposed
store digraph
store wide star
store order
