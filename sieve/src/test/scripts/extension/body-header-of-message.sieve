# The header of an attached message ends before its empty line. RFC 5173 §5.2
require "body";
if body :content "message/rfc822" :is text:
Subject: inner
.
{ discard; }
--- mail
Content-Type: message/rfc822

Subject: inner

Hello
--- result
discard
