# An extension can be used after its test. What is meant for other servers is no error. RFC 5463 §4
require "ihave";
if ihave ["fileinto", "regex"] { fileinto "inside"; }
if header :regex "subject" "^h" { fileinto "outside"; }
if ihave "vnd.example" {
  teleport :far "away";
  fileinto :quickly "no: a tag";
  if header :comparator "i;example" "subject" "x" { stop; }
} else { fileinto "without"; }
if allof (ihave "vnd.example", weather "fine") { fileinto "no: a test"; }
if ihave ["copy", "vnd.example"] { fileinto :copy "no: one is missing"; }
if ihave "variables" { fileinto "no: variables"; }
if ihave "encoded-character" { fileinto "no: characters"; }
if ihave "comparator-i;ascii-numeric" { fileinto "comparator"; }
--- result
store inside
store outside
store without
store comparator
