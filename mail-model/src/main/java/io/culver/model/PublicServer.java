package io.culver.model;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server as mail programs reach it.
 *
 * @param host may have {@code {domain}}, which stands for the user's domain
 * @param startTls whether TLS begins by STARTTLS instead of at once
 */
public record PublicServer(String host, int port, boolean startTls) {
    private static final String DOMAIN = "{domain}";
    private static final Pattern URL =
            Pattern.compile("(imaps?|smtps?)://([^:/]+)(?::(\\d{1,5}))?/?");
    private static final Pattern HOST =
            Pattern.compile("([a-z0-9][-a-z0-9]{0,62}\\.){0,20}[a-z0-9][-a-z0-9]{0,62}");
    private static final Map<String, Integer> PORTS =
            Map.of("imap", 143, "imaps", 993, "smtp", 587, "smtps", 465);

    /**
     * Reads a URL such as {@code imaps://imap.example.org}; absent if it is none of this protocol.
     */
    public static Optional<PublicServer> parse(String protocol, String url) {
        Matcher parts = URL.matcher(url.toLowerCase(Locale.ROOT));
        if (!parts.matches()
                || !parts.group(1).startsWith(protocol)
                || !HOST.matcher(parts.group(2).replace(DOMAIN, "a")).matches()) {
            return Optional.empty();
        }
        int port =
                parts.group(3) == null
                        ? PORTS.getOrDefault(parts.group(1), 0)
                        : Integer.parseInt(parts.group(3));
        return Optional.of(new PublicServer(parts.group(2), port, parts.group(1).equals(protocol)))
                .filter(_ -> port > 0 && port <= 0xFFFF);
    }

    /** A domain as DNS has it. Fails with {@code INVALID}. */
    public static String inDns(DomainName domain) {
        return ascii(domain)
                .orElseThrow(() ->
                        new MailException(MailError.INVALID, "the domain is no name of the DNS"));
    }

    public PublicServer of(DomainName domain) {
        return new PublicServer(host.replace(DOMAIN, inDns(domain)), port, startTls);
    }

    public static boolean isInDns(DomainName domain) {
        return ascii(domain).isPresent();
    }

    private static Optional<String> ascii(DomainName domain) {
        return DomainSpelling.ascii(domain.value()).filter(HOST.asMatchPredicate());
    }
}
