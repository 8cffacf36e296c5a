# Loops go depth first, and only :mime follows them. RFC 5703 §3
require ["foreverypart", "mime", "variables", "fileinto"];
foreverypart {
  if header :mime :subtype :matches "Content-Type" "*" { set "all" "${all} ${1}"; }
  if header "Subject" "parts" { set "top" "${top}x"; }
}
fileinto "all${all}, ${top}";
foreverypart {
  if header :mime :anychild :subtype "Content-Type" "html" { set "above" "${above}x"; }
}
fileinto "above:${above}";
foreverypart { stop; }
fileinto "no";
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
store all mixed alternative plain html PDF, xxxxx
store above:xxx
--- mail
Subject: parts
Content-Type: text/plain

One part
--- result
store all plain, x
store above:
