package io.culver.perf;

import io.culver.perf.server.MailServer;
import io.culver.perf.server.MemoryUse;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Culver in this process, to check that measures work. */
final class InProcessCulver implements MailServer {
    private static final String ACCOUNT = "perf";
    private static final String PASSWORD = "only-on-loopback";

    private final Path data;
    private @Nullable CulverServer server; // null while it is stopped

    /** Starts a server with an account. */
    InProcessCulver(Path data) throws IOException {
        this.data = data;
        start();
        TestServer.addAccount(data, ACCOUNT, PASSWORD);
    }

    @Override
    public String name() {
        return BenchmarkRun.OURS;
    }

    @Override
    public InetSocketAddress plain() {
        if (server == null) {
            throw new IllegalStateException("stopped");
        }
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    @Override
    public InetSocketAddress tls() {
        throw new UnsupportedOperationException("without TLS");
    }

    @Override
    public void start() throws IOException {
        server = TestServer.start(data, Map.of());
    }

    @Override
    public void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    /** Appends messages to INBOX. */
    void append(List<byte[]> messages) {
        try (ImapClient client = login()) {
            for (byte[] message : messages) {
                client.append("INBOX", message).orThrow();
            }
        }
    }

    @Override
    public void importMbox(Path mbox) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long residentKibibytes() {
        return Runtime.getRuntime().totalMemory() / 1024;
    }

    @Override
    public MemoryUse heldMemory() {
        return new MemoryUse(0, residentKibibytes());
    }

    @Override
    public void close() {
        stop();
    }
}
