# Any field of a part may have addresses, and :count counts what was parsed. RFC 5703 §4.1, §4.2
# Pigeonhole: takes all headers together, and matches "*" with a parameter that is absent.
require ["mime", "relational", "fileinto"];
if address :mime :anychild :domain "Content-From" "example.com" { fileinto "address"; }
if address :mime "Content-From" "tim@example.com" { fileinto "no: only the message"; }
if header :mime :anychild :param ["name", "size"] :count "eq" ["Content-Type", "Content-Disposition"] "2" { fileinto "parameters"; }
if header :mime :anychild :type :count "eq" "Content-Type" "0" { fileinto "malformed"; }
if header :mime :anychild :param "name" "Content-Type" "böse.exe" { fileinto "encoded word"; }
if header :mime :anychild :param "other" :matches "Content-Disposition" "*" { fileinto "no: absent"; }
if exists :mime :anychild ["Content-From", "Subject"] { fileinto "no: in one header"; }
--- mail
Subject: parts
Content-Type: multipart/mixed; boundary=b

--b
Content-Type: application/octet-stream; name="=?utf-8?q?b=C3=B6se.exe?="
Content-Disposition: attachment; size=5
Content-From: Tim <tim@example.com>

--b
Content-Type: nonsense

--b--
--- result
store address
store parameters
store malformed
store encoded word
