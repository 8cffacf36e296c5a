# Match values are the longest match and its groups, in their own case. RFC 5229 §3.2
require ["regex", "variables", "fileinto"];
if header :regex "subject" "\\[([a-z]+)(-dev)?] (re: )?(.*)" { fileinto "${1},${2},${3},${4},${5}"; }
if header :regex "subject" "ti|tide|tides" { fileinto "longest ${0}"; }
if header :regex "subject" "(nothing)" { fileinto "no"; }
fileinto "still ${0}";
set "pattern" "(.)(.)$";
if header :regex "subject" "${pattern}" { fileinto "variable ${2}${1}"; }
--- mail
Subject: Fwd: [Harbour] Re: Tides today

--- result
store Harbour,,Re: ,Tides today,
store longest Tides
store still Tides
store variable ya
