package io.culver.perf.measure;

import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;

/** How the clients of a measure connect. */
public enum Transport {
    PLAIN(""),
    TLS(", with TLS");

    private final String suffix;

    Transport(String suffix) {
        this.suffix = suffix;
    }

    /** The name of a measure or figure with this transport. */
    String name(String plain) {
        return plain + suffix;
    }

    ImapClient login(MailServer server) {
        return this == TLS ? server.loginOverTls() : server.login();
    }
}
