# The text of a part is decoded, cut, and then modified. RFC 5703 §7
require ["foreverypart", "mime", "extracttext", "variables", "fileinto"];
foreverypart {
  if header :mime :subtype "Content-Type" "plain" {
    extracttext "whole";
    fileinto "${whole}";
    extracttext :first 2 :upper "short";
    fileinto "${short}";
  } elsif header :mime :subtype "Content-Type" "html" {
    extracttext :first 4 "text";
    fileinto "${text}";
  } elsif header :mime :subtype "Content-Type" "alternative" {
    extracttext :length "text";
    fileinto "container ${text}";
  }
}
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
store container 0
store Grüße from the harbour
store GR
store Bold
