package io.culver.perf.server;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cyrus IMAP 3.6 from Debian's package, with its own configuration and mail, and without TLS. Needs
 * root and {@code saslpasswd2}. The package conflicts with Dovecot's, so it may be unpacked in
 * another directory, which {@code CYRUS_ROOT} names.
 */
public final class Cyrus implements MailServer {
    private static final Path ROOT =
            Path.of(Optional.ofNullable(System.getenv("CYRUS_ROOT")).orElse("/"));
    private static final Path PROGRAMS = ROOT.resolve("usr/lib/cyrus/bin");
    private static final String LIBRARIES =
            ROOT.resolve("usr/lib/x86_64-linux-gnu") + ":" + ROOT.resolve("lib/x86_64-linux-gnu");
    private static final Path PASSWORDS = Path.of("/usr/sbin/saslpasswd2");
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final String MAIL_USER = "nobody";

    /** The most connections, because each needs a process with some megabytes of memory. */
    private static final int PROCESSES = 500;

    /** The number of messages sent before a response is awaited. */
    private static final int APPENDED_AT_ONCE = 50;

    private static final String JMAP =
            """
            httpmodules: jmap
            conversations: yes
            conversations_counted_flags: \\Draft \\Flagged $HasAttachment
            search_engine: xapian
            search_index_headers: no
            search_batchsize: 8192
            defaultsearchtier: t1
            t1searchpartition-default: @DIR@/search
            """;

    private final Path directory;
    private final InetSocketAddress plain = FreePort.next();
    private Optional<InetSocketAddress> jmap = Optional.empty();

    private @Nullable ServerProcess process; // null while it is stopped

    /**
     * @param directory an empty directory for mail and logs; other users must be able to enter it
     */
    public Cyrus(Path directory) throws IOException {
        this.directory = directory;
    }

    /** That program is in the package cyrus-caldav. */
    public static boolean hasJmap() {
        return isInstalled() && Files.isExecutable(PROGRAMS.resolve("httpd"));
    }

    /** To be called before the start. JMAP needs conversations, and an index of Xapian. */
    public InetSocketAddress serveJmap() {
        jmap = Optional.of(FreePort.next());
        return jmap.get();
    }

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAMS.resolve("master")) && Files.isExecutable(PASSWORDS);
    }

    @Override
    public String name() {
        return "Cyrus";
    }

    @Override
    public InetSocketAddress plain() {
        return plain;
    }

    @Override
    public InetSocketAddress tls() {
        throw new UnsupportedOperationException("Cyrus is measured without TLS");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (!Files.exists(configuration())) {
            install();
        }
        List<String> command =
                program(
                        "master",
                        List.of(
                                "-D",
                                "-M",
                                directory.resolve("cyrus.conf").toString(),
                                "-p",
                                directory.resolve("master.pid").toString()));
        ServerProcess started =
                ServerProcess.start(command, Map.of(), directory.resolve("cyrus.out"));
        process = started;
        started.await(this::greets);
    }

    private List<String> program(String name, List<String> options) {
        List<String> command = new ArrayList<>(List.of("env", "LD_LIBRARY_PATH=" + LIBRARIES));
        command.addAll(
                List.of(PROGRAMS.resolve(name).toString(), "-C", configuration().toString()));
        command.addAll(options);
        return command;
    }

    private Path configuration() {
        return directory.resolve("imapd.conf");
    }

    private void install() throws IOException, InterruptedException {
        // Without db/ for its stamp, Cyrus rewrites the conversations each time that it opens them.
        Files.createDirectories(directory.resolve("state/db"));
        Files.createDirectories(directory.resolve("state/socket"));
        Files.createDirectories(directory.resolve("mail"));
        Files.writeString(
                configuration(),
                """
                configdirectory: @DIR@/state
                defaultpartition: default
                partition-default: @DIR@/mail
                cyrus_user: @USER@
                cyrus_group: nogroup
                allowplaintext: yes
                sasl_pwcheck_method: auxprop
                sasl_auxprop_plugin: sasldb
                sasl_sasldb_path: @DIR@/passwords
                sasl_mech_list: PLAIN
                unixhierarchysep: yes
                altnamespace: yes
                autocreate_quota: 0
                """
                        .concat(jmap.isPresent() ? JMAP : "search_engine: squat\n")
                        .replace("@DIR@", directory.toString())
                        .replace("@USER@", MAIL_USER));
        Files.writeString(
                directory.resolve("cyrus.conf"),
                """
                START {
                  recover cmd="@PROGRAMS@/ctl_cyrusdb -C @CONFIGURATION@ -r"
                }
                SERVICES {
                  imap cmd="@IMAPD@" listen="127.0.0.1:@PORT@" prefork=1 maxchild=@PROCESSES@
                  @HTTPD@
                }
                EVENTS {
                }
                """
                        .replace("@HTTPD@", httpService())
                        .replace("@PROGRAMS@", PROGRAMS.toString())
                        .replace("@CONFIGURATION@", configuration().toString())
                        .replace("@IMAPD@", PROGRAMS + "/imapd -C " + configuration())
                        .replace("@PROCESSES@", Integer.toString(PROCESSES))
                        .replace("@PORT@", Integer.toString(plain.getPort())));
        LocalCommands.run(
                List.of(
                        "sh",
                        "-c",
                        "echo %s | %s -p -c -f %s %s && chown -R %s:nogroup %s"
                                .formatted(
                                        TestAccount.PASSWORD,
                                        PASSWORDS,
                                        directory.resolve("passwords"),
                                        TestAccount.NAME,
                                        MAIL_USER,
                                        directory)),
                directory.resolve("install.log"),
                PATIENCE);
    }

    private boolean greets() {
        try (ImapClient client = ImapClient.connect(plain)) {
            return client.read().startsWith("* OK");
        } catch (UncheckedIOException e) {
            return false; // not ready yet
        }
    }

    @Override
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    /** Imports by APPEND, because Cyrus has no import command, and then indexes the mailbox. */
    @Override
    public void importMbox(Path mbox) throws IOException, InterruptedException {
        try (ImapClient client = login()) {
            PipelinedAppends.send(mbox, client, APPENDED_AT_ONCE);
        }
        index();
    }

    public void index() throws IOException, InterruptedException {
        LocalCommands.run(
                program("squatter", List.of("-i")), directory.resolve("squatter.log"), PATIENCE);
    }

    @Override
    public long residentKibibytes() throws IOException {
        if (process == null) {
            throw new IllegalStateException("Cyrus is not running");
        }
        return process.memoryKibibytes();
    }

    @Override
    public MemoryUse heldMemory() throws IOException {
        return new MemoryUse(0, residentKibibytes());
    }

    @Override
    public void close() {
        stop();
    }

    private String httpService() {
        return jmap.map(it ->
                        "http cmd=\"@PROGRAMS@/httpd -C @CONFIGURATION@\" listen=\"127.0.0.1:"
                                + it.getPort()
                                + "\" prefork=1")
                .orElse("");
    }
}
