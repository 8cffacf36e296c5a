package io.culver.lmtp.relay;

import io.culver.model.DomainSpelling;

/** Writes addresses so that as many MTAs as possible accept them. RFC 6531 §3.2 */
final class SmtpAddresses {
    private SmtpAddresses() {}

    /** The same address, with A-labels in its domain if that has any. RFC 5890 §2.3.2.1 */
    static String withAsciiDomain(String address) {
        int domain = address.lastIndexOf('@') + 1;
        return domain == 0
                ? address
                : DomainSpelling.ascii(address.substring(domain))
                        .map(ascii -> address.substring(0, domain) + ascii)
                        .orElse(address);
    }

    static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }
}
