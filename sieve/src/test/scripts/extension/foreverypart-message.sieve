# Loops enter attached messages. RFC 5703 §3
require ["foreverypart", "mime", "variables", "fileinto"];
foreverypart {
  if header :mime :contenttype :matches "Content-Type" "*/*" { set "all" "${all} ${2}"; }
  if header :mime :matches "Subject" "*" { set "all" "${all} (${1})"; }
}
fileinto "all${all}";
--- mail
Subject: outer
MIME-Version: 1.0
Content-Type: multipart/mixed; boundary=b

--b
Content-Type: message/rfc822

Subject: inner
MIME-Version: 1.0
Content-Type: image/png

x
--b--
--- result
store all mixed (outer) rfc822 png (inner)
