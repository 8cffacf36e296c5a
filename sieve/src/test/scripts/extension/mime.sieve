# With :mime, tests read parts of a field; with :anychild, all headers. RFC 5703 §4
require ["mime", "fileinto"];
if header :mime :type "Content-Type" "multipart" { fileinto "type"; }
if header :mime :subtype "Content-Type" "pdf" { fileinto "no: only the message"; }
if header :mime :anychild :subtype "Content-Type" "pdf" { fileinto "subtype"; }
if header :mime :anychild :contenttype "Content-Type" "text/html" { fileinto "contenttype"; }
if header :mime :anychild :contenttype "Content-Disposition" "attachment" { fileinto "disposition"; }
if header :mime :anychild :subtype "Content-Disposition" "" { fileinto "blank subtype"; }
if header :mime :type "Subject" "" { fileinto "blank type"; }
if header :mime :anychild :param ["name", "FILENAME"] "Content-Disposition" "Pläne.pdf" { fileinto "param"; }
if header :mime :anychild :contains "Content-Type" "a comment" { fileinto "whole"; }
if exists :mime :anychild ["Content-MD5", "Content-From"] { fileinto "exists"; }
if exists :mime "Content-MD5" { fileinto "no: not in the message"; }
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
store type
store subtype
store contenttype
store disposition
store blank subtype
store blank type
store param
store whole
store exists
