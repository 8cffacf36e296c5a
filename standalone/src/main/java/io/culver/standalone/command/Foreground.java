package io.culver.standalone.command;

import io.culver.imap.ImapFrontend;
import io.culver.lmtp.LmtpFrontend;
import io.culver.model.HostPort;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.runtime.memory.Heap;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.Pop3Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import org.apache.commons.io.file.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a server until the process gets SIGINT or SIGTERM. */
final class Foreground {
    private static final Logger log = LoggerFactory.getLogger(Foreground.class);

    private final PrintWriter out;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** What ends with the process, in this order; also if the start fails or is interrupted. */
    private final Deque<Runnable> endings = new ConcurrentLinkedDeque<>();

    Foreground(PrintWriter out) {
        this.out = out;
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
    }

    private void stop() {
        ServiceNotice.send(ServiceNotice.STOPPING);
        endings.forEach(Runnable::run);
        stopped.countDown();
    }

    /** Creates a directory that is deleted after the server has stopped. */
    Path temporaryDirectory(String prefix) throws IOException {
        Path directory = Files.createTempDirectory(prefix);
        endings.addLast(() -> {
            try {
                PathUtils.deleteDirectory(directory);
            } catch (IOException failure) {
                log.atWarn()
                        .addKeyValue("directory", directory)
                        .setCause(failure)
                        .log("Temporary data cannot be deleted");
            }
        });
        return directory;
    }

    /** Starts a server with these configuration keys. */
    CulverServer start(Map<String, Object> values) throws IOException {
        Settings settings = Settings.of(values);
        var role = Heap.Role.valueOf(Role.parse(settings.server().role()).name());
        int accountPercent = settings.mailbox().accountHeapPercent();
        new Heap(Heap.ofThisProcess().size(), Optional.of(role), accountPercent).adopt();
        CulverServer server = CulverServer.start(settings);
        endings.addFirst(server::close);
        return server;
    }

    /**
     * Adds the account that the options name, unless it exists, or the site is not the primary.
     * Returns whether it did.
     */
    static boolean addAccount(
            CulverServer server, ServerOptions options, Map<String, Object> values) {
        if (options.account == null
                || server.node().filter(it -> it.core().copy().isHeld()).isPresent()) {
            return false;
        }
        if (options.password == null) {
            throw new ConfigurationException("--account needs --password");
        }
        try (AdministrationClient client = administration(server, values)) {
            client.addAccount(new LoginName(options.account), Secret.of(options.password));
            return true;
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.ALREADY_EXISTS);
            return false;
        }
    }

    /** A front end uses the mailbox node that has the same data directory. */
    static AdministrationClient administration(CulverServer server, Map<String, Object> values) {
        Object data = values.getOrDefault("culver.data", ConfigFile.defaults().get("culver.data"));
        return server.administration()
                .orElseGet(() -> AdministrationClient.open(Path.of(String.valueOf(data))));
    }

    void printAddresses(CulverServer server) {
        server.frontend().ifPresent(this::print);
        server.pop3().ifPresent(this::print);
        server.jmap().ifPresent(at -> print("JMAP", at));
        server.lmtp().flatMap(LmtpFrontend::port).ifPresent(it -> print("LMTP", it));
        server.scripts().ifPresent(at -> print("ManageSieve", at));
        server.site().ifPresent(at -> print("Port for a standby", at));
        server.http().ifPresent(at -> print("HTTP", at));
        out.flush();
    }

    private void print(ImapFrontend imap) {
        imap.address().ifPresent(at -> print("IMAP", at));
        imap.tlsAddress().ifPresent(at -> print("IMAP over TLS", at));
    }

    private void print(Pop3Ports pop3) {
        print("POP3", pop3.address());
        pop3.tlsAddress().ifPresent(at -> print("POP3 over TLS", at));
    }

    private void print(String service, InetSocketAddress address) {
        out.printf("%s on %s%n", service, HostPort.text(address));
    }

    /** Reports that the server is ready, and waits until a signal has stopped it. */
    int run() throws InterruptedException {
        out.println("ready");
        out.flush();
        ServiceNotice.send(ServiceNotice.READY);
        stopped.await();
        return 0;
    }
}
