# An inner loop takes the descendants of the outer one's part; break leaves the nearest of its name. RFC 5703 §3
# Pigeonhole: fails at an inner loop without parts, with "program crossed loop boundary".
require ["foreverypart", "variables", "fileinto"];
foreverypart {
  set "nested" "${nested}(";
  foreverypart { set "nested" "${nested}x"; }
  set "nested" "${nested})";
}
fileinto "${nested}";
foreverypart :name "outer" {
  foreverypart { set "left" "${left}a"; break; }
  foreverypart :name "outer" { set "left" "${left}b"; break :name "outer"; }
  foreverypart :name "inner" { set "left" "${left}c"; break :name "outer"; }
  set "left" "${left}d";
}
fileinto "left ${left}";
--- mail
From: ada@example.com
Subject: parts
MIME-Version: 1.0
Content-Type: multipart/mixed; boundary=outer

--outer
Content-Type: multipart/alternative; boundary=inner

--inner
Content-Type: text/plain; charset=iso-8859-1
Content-Transfer-Encoding: quoted-printable

Gr=FC=DFe from the harbour
--inner
Content-Type: text/html; charset=utf-8

<b>Bold</b> words
--inner--
--outer
Content-Type: Application/PDF (a comment); name="plan.pdf"
Content-Disposition: attachment;
 filename*0*=utf-8''Pl%C3%A4; filename*1="ne.pdf"
Content-From: Tim <tim@example.com>
Content-MD5: Q2hlY2sgSW50ZWdyaXR5IQ==
Content-Transfer-Encoding: base64

JVBERg==
--outer--
--- result
store (xxxx)(xx)()()()
store left abc
--- mail
Subject: parts
Content-Type: text/plain

One part
--- result
store ()
store left d
