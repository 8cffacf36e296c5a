package io.culver.perf.server;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A measured mail server with one account, {@link TestAccount}. */
public interface MailServer extends AutoCloseable {
    String name();

    /** The address for connections without TLS. */
    InetSocketAddress plain();

    /**
     * The address for connections with TLS. Throws an exception for a server that is measured
     * without TLS.
     */
    InetSocketAddress tls();

    /** The address for LMTP; empty for a server that is measured without it. */
    default Optional<InetSocketAddress> lmtp() {
        return Optional.empty();
    }

    /** Whether SEARCH TEXT uses an index. */
    default boolean hasTextIndex() {
        return true;
    }

    /** Adds accounts to a server with LMTP. */
    default void addAccounts(List<String> names) throws IOException {
        throw new UnsupportedOperationException(name() + " is measured without LMTP");
    }

    /** Starts the server, or restarts it with the same mail. Returns when clients can log in. */
    void start() throws IOException, InterruptedException;

    /** Makes {@link #usage} work from the next start on. */
    default Syncs observe() throws IOException, InterruptedException {
        throw new UnsupportedOperationException("the costs of " + name() + " are not measured");
    }

    /** What the running server has used; empty unless it is {@linkplain #observe observed}. */
    default Optional<Usage> usage() {
        return Optional.empty();
    }

    /** Stops the server in an orderly way. Its mail stays. */
    void stop();

    /** Imports an mbox file into INBOX, by the server's own command if it has one. */
    void importMbox(Path mbox) throws IOException, InterruptedException;

    /**
     * The resident memory of all processes of the server as it is. The proportional set size: each
     * shared page is divided among its users.
     */
    long residentKibibytes() throws IOException;

    /** Measures the server's memory after unneeded memory was released. */
    MemoryUse heldMemory() throws IOException, InterruptedException;

    @Override
    void close();

    /** Opens a connection and logs in. */
    default ImapClient login() {
        return loggedIn(ImapClient.connect(plain()));
    }

    default ImapClient loginOverTls() {
        return loggedIn(ImapClient.connectTlsTrustingAll(tls()));
    }

    /** Tries a password for a user on a new connection, and waits for the response. */
    default void guess(String user, String password) {
        try (ImapClient client = ImapClient.connect(plain())) {
            client.read();
            client.login(user, password);
        }
    }

    private static ImapClient loggedIn(ImapClient client) {
        client.read();
        client.login(TestAccount.NAME, TestAccount.PASSWORD).orThrow();
        return client;
    }
}
