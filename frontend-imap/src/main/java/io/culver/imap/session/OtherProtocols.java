package io.culver.imap.session;

import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Status;
import java.util.Locale;
import java.util.Set;

/**
 * Recognizes HTTP and SMTP: attackers make browsers and other servers send requests to mail
 * servers.
 */
final class OtherProtocols {

    private static final Set<String> VERBS =
            Set.of(
                    "GET", "POST", "PUT", "HEAD", "DELETE", "OPTIONS", "CONNECT", "PATCH", "TRACE",
                    "PRI", "PROXY", "EHLO", "HELO", "LHLO", "MAIL", "USER");

    private OtherProtocols() {}

    /** Whether the first line of a connection belongs to another protocol. */
    static boolean matches(String line, Grammar own) {
        String first = line.split(" ", 2)[0];
        return VERBS.contains(first.toUpperCase(Locale.ROOT))
                && own.commands().stream()
                        .noneMatch(it -> it.signature().name().equalsIgnoreCase(first));
    }

    static Status refusal(Grammar own) {
        String protocol = own.dialect().protocol();
        return Status.bye(
                "This is %s %s server".formatted(protocol.equals("IMAP") ? "an" : "a", protocol));
    }
}
