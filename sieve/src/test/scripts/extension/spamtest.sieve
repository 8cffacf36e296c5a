# Scores are scaled to the highest one, here 10. RFC 5235 §3
require ["spamtestplus", "virustest", "variables", "relational", "fileinto"];
if spamtest :matches "*" { set "spam" "${0}"; }
if spamtest :percent :matches "*" { set "percent" "${0}"; }
if virustest :matches "*" { set "virus" "${0}"; }
fileinto "spam ${spam}, ${percent} percent, virus ${virus}";
--- mail
Subject: none

--- result
store spam 0, 0 percent, virus 0
--- mail
X-Spam-Status: No, score=-1.9 required=5.0 tests=BAYES_00
X-Virus-Status: Clean

--- result
store spam 1, 0 percent, virus 1
--- mail
X-Spam-Status: No, score=2.90
X-Virus-Status: Suspicious

--- result
store spam 3, 29 percent, virus 4
--- mail
X-Spam-Status: Yes, score=9.9 required=5.0

--- result
store spam 9, 99 percent, virus 0
--- mail
X-Spam-Status: Yes, score=31.4 required=5.0
X-Virus-Status: Infected (Eicar-Test-Signature)

--- result
store spam 10, 100 percent, virus 5
