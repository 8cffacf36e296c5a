# :first counts characters; an unknown encoding or charset gives no text. RFC 5703 §7
# Pigeonhole: counts octets, and reads unknown charsets.
require ["foreverypart", "extracttext", "variables", "fileinto"];
foreverypart { extracttext :first 3 "text"; set "all" "${all}(${text})"; }
fileinto "${all}";
--- mail
Content-Type: multipart/mixed; boundary=b

--b
Content-Type: text/plain; charset=utf-8

ä🙂öü
--b
Content-Type: text/plain; charset=x-unknown

text
--b
Content-Transfer-Encoding: x-unknown

text
--b

plain
--b--
--- result
store ()(ä🙂ö)()()(pla)
