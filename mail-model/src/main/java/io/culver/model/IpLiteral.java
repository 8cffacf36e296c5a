package io.culver.model;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a client, as a proxy writes it. */
public final class IpLiteral {
    /**
     * Java alone would also take {@code 42} for an address. The prefix is that of SMTP, and a zone
     * names an interface of the proxy's machine. RFC 5321 §4.1.3, RFC 4007 §11
     */
    private static final Pattern FORM =
            Pattern.compile(
                    "(?i)(?:IPv6:)?(\\d+(?:\\.\\d+){3}|[\\da-f]*:[\\da-f:.]+)(?:%[\\w.-]+)?");

    private IpLiteral() {}

    /** Empty if the text is no address. Host names are not looked up. */
    public static Optional<InetAddress> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        return Optionals.ifValid(() -> InetAddress.ofLiteral(form.group(1)));
    }
}
