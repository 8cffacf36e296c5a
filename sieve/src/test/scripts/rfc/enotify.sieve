# What a notification takes from its URI and from the message. RFC 5436 §2.7
# Pigeonhole: refuses other methods when it compiles, and shows notifications that it would not send.
require ["enotify", "reject"];
if false { notify "xmpp:a@example.net"; }
notify "mailto:";
notify :from "boss@example.com" :options "a.b=c" "mailto:a+b@example.net?cc=c@example.net&to=a+b@example.net";
notify "mailto:c@EXAMPLE.net";
reject "no";
notify "mailto:c@example.net,d@example.net?subject=Own&x-note=%C3%A4&from=x@example.com&Auto-Submitted=no&bcc=e@example.net&received=x&date=x&content-type=x";
--- mail from <>
From: Ada <ada@example.com>
Subject: =?utf-8?q?Gr=C3=BC=C3=9Fe?=
Auto-Submitted: No (a person)

--- result
notify a+b@example.net c@example.net from me@example.org
  Subject: Grüße

  From: Ada <ada@example.com>
  Subject: Grüße
reject
  no
notify d@example.net from me@example.org
  Subject: Own
  X-note: ä

  Own
--- mail
Auto-Submitted: auto-notified; owner-email="a@example.net"

--- result
reject
  no
