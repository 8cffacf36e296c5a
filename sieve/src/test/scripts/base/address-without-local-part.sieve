# A text without a local part is no address, so it has no domain. RFC 5228 §2.7.4
if address :domain "from" "example.com" { discard; }
--- mail
From: @example.com

Hello
--- result
store INBOX
