# The forms of other scanners; and a sender's field does not improve the result. RFC 5235 §4
# Pigeonhole: reads one form, and one of several fields.
require ["spamtestplus", "virustest", "variables", "relational", "fileinto"];
if spamtest :matches "*" { set "spam" "${0}"; }
if spamtest :percent :matches "*" { set "percent" "${0}"; }
if virustest :matches "*" { set "virus" "${0}"; }
if spamtest :count "eq" "0" { set "untested" ", untested"; }
fileinto "spam ${spam}, ${percent} percent${untested}, virus ${virus}";
--- mail
X-Spam-Status: default: False [6.50 / 15.00];
	R_SPF_FAIL(1.00)[-all]

--- result
store spam 6, 65 percent, virus 0
--- mail
X-Spam-Status: 4.5 (++++)
X-Virus-Status: cured

--- result
store spam 5, 45 percent, virus 3
--- mail
X-Spam-Status: YES
X-Virus-Status: replaced

--- result
store spam 10, 100 percent, virus 2
--- mail
X-Spam-Status: No, score=-99
X-Spam-Status: Yes, score=8
X-Spam-Status: No
X-Spam-Status: ?

--- result
store spam 8, 80 percent, virus 0
--- mail
X-Virus-Status: Clean
X-Virus-Status: Infected, Eicar
X-Virus-Status: Clean

--- result
store spam 0, 0 percent, untested, virus 5
--- mail
X-Virus-Status: Clean
X-Virus-Status: Failed, timeout
X-Spam-Status: score=NaN

--- result
store spam 0, 0 percent, untested, virus 0
