# Items that do not exist match nothing; empty ones count 0. RFC 5183 §4
# Pigeonhole: has other values.
require ["environment", "variables", "relational", "fileinto"];
if environment :matches "domain" "*" { fileinto "${0}"; }
if environment :matches "host" "*" { fileinto "${0}"; }
if environment :matches "location" "*" { fileinto "${0}"; }
if environment :matches "name" "*" { fileinto "${0}"; }
if environment :matches "phase" "*" { fileinto "${0}"; }
if environment :matches "remote-ip" "*" { fileinto "${0}"; }
if environment :matches "version" "*" { fileinto "${0}"; }
if environment :contains "remote-host" "" { fileinto "known"; }
if environment :count "eq" "remote-host" "0" { fileinto "empty"; }
if environment :count "eq" "name" "1" { fileinto "one"; }
if environment :contains "vnd.other" "" { fileinto "no"; }
if environment :count "eq" "vnd.other" "0" { fileinto "no"; }
--- result
store example.org
store mail.example.org
store MDA
store Culver
store during
store IPv6:2001:db8::1
store 1.2
store known
store empty
store one
