# Where case is ignored, a range may lead from a small letter to a capital.
require ["regex", "fileinto"];
if header :regex "subject" "^[a-Z]+$" { fileinto "letters"; }
if header :regex "subject" "[v-Z]" { fileinto "no: later letters"; }
if header :regex "x-signs" "[a-Z]" { fileinto "no: signs"; }
--- mail
Subject: Harbour
X-Signs: _^5

--- result
store letters
