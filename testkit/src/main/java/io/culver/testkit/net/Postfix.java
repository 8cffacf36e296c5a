package io.culver.testkit.net;

import static io.culver.testkit.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A Postfix with its own directories. It sends mail only where a test lets it. */
public final class Postfix implements AutoCloseable {
    private static final Path PROGRAMS = Path.of("/usr/lib/postfix/sbin");

    private static final Path DEBIAN = Path.of("/usr/share/postfix");

    /** What Debian's installer adds, as far as it matters here. */
    private static final String OF_INSTALLER =
            """
            smtpd_relay_restrictions = permit_mynetworks permit_sasl_authenticated defer_unauth_destination
            recipient_delimiter = +
            """;

    /** Where mail waits. */
    private static final List<String> QUEUES =
            List.of("maildrop", "incoming", "active", "deferred", "hold", "corrupt");

    private final Path directory;
    private final int port = ReservedPort.next();
    private final Process master;

    /**
     * Starts a Postfix that delivers all mail for example.org to Culver.
     *
     * @param directory empty; the user postfix must be able to enter its parents
     * @param lmtpPort where Culver takes mail
     */
    public Postfix(Path directory, int lmtpPort) throws IOException, InterruptedException {
        this(
                directory,
                """
                default_transport = error:mail stays here
                virtual_mailbox_domains = example.org
                virtual_transport = lmtp:inet:127.0.0.1:%s
                """
                        .formatted(lmtpPort));
    }

    /**
     * Starts a Postfix with the files of a fresh Debian. It sends mail for other domains to a sink.
     *
     * @param commands a shell script that changes these files, by {@code postconf}
     */
    public Postfix(Path directory, String commands, SmtpSink outside)
            throws IOException, InterruptedException {
        this.directory = directory;
        Files.writeString(
                directory.resolve("main.cf"),
                Files.readString(DEBIAN.resolve("main.cf.debian"))
                        + OF_INSTALLER
                        + main()
                        + "default_transport = smtp:[127.0.0.1]:"
                        + outside.address().getPort()
                        + "\n");
        Files.writeString(
                directory.resolve("master.cf"),
                Files.readString(DEBIAN.resolve("master.cf.dist"))
                        .replaceFirst("(?m)^smtp +inet", port + " inet"));
        var shell = new ProcessBuilder("sh", "-ec", commands).inheritIO();
        shell.environment().put("MAIL_CONFIG", directory.toString());
        if (shell.start().waitFor() != 0) {
            throw new IOException("cannot configure Postfix by " + commands);
        }
        master = start();
    }

    private Postfix(Path directory, String lines) throws IOException, InterruptedException {
        this.directory = directory;
        Files.writeString(directory.resolve("main.cf"), main() + lines);
        Files.writeString(directory.resolve("master.cf"), services());
        master = start();
    }

    private Process start() throws IOException, InterruptedException {
        // Postfix works as a user of its own.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        install("700", "active", "bounce", "corrupt", "defer", "deferred", "flush", "hold");
        install("700", "incoming", "private", "saved", "trace", "data");
        install("755", "maildrop", "pid", "public");
        Process started =
                new ProcessBuilder(
                                PROGRAMS.resolve("master").toString(),
                                "-d",
                                "-c",
                                directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("master.log").toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroy));
        return started;
    }

    /** Whether Postfix is installed, and this process runs as root. */
    public static boolean isUsable() {
        return Files.isExecutable(PROGRAMS.resolve("master"))
                && "root".equals(System.getProperty("user.name"));
    }

    private String main() {
        return """
        compatibility_level = 3.6
        queue_directory = %1$s
        data_directory = %1$s/data
        maillog_file = %1$s/mail.log
        maillog_file_prefixes = %1$s
        myhostname = mx.example.org
        inet_interfaces = 127.0.0.1
        inet_protocols = ipv4
        smtpd_peername_lookup = no
        mydestination =
        local_recipient_maps =
        alias_maps =
        mynetworks = 127.0.0.1/32
        smtpd_authorized_xclient_hosts = 127.0.0.1
        smtp_dns_support_level = disabled
        lmtp_tls_security_level = may
        lmtp_tls_loglevel = 1
        # An earlier retry can find the message still locked, and postpones it by a minute.
        minimal_backoff_time = 4s
        maximal_backoff_time = 4s
        queue_run_delay = 1s
        """
                .formatted(directory);
    }

    private String services() {
        List<String> services = new ArrayList<>();
        services.add("127.0.0.1:" + port + " inet n - n - - smtpd");
        services.add("pickup unix n - n 60 1 pickup");
        services.add("cleanup unix n - n - 0 cleanup");
        services.add("qmgr unix n - n 1 1 qmgr");
        services.add("rewrite unix - - n - - trivial-rewrite");
        Stream.of("bounce", "defer", "trace")
                .map(name -> name + " unix - - n - 0 bounce")
                .forEach(services::add);
        Stream.of("error", "retry")
                .map(name -> name + " unix - - n - - error")
                .forEach(services::add);
        services.add("proxymap unix - - n - - proxymap");
        services.add("lmtp unix - - n - - lmtp");
        services.add("smtp unix - - n - - smtp");
        services.add("verify unix - - n - 1 verify");
        services.add("scache unix - - n - 1 scache");
        services.add("tlsmgr unix - - n 1000? 1 tlsmgr");
        services.add("anvil unix - - n - 1 anvil");
        services.add("postlog unix-dgram n - n - 1 postlogd");
        return String.join("\n", services) + "\n";
    }

    /** Creates directories that belong to Postfix. */
    private void install(String mode, String... names) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("install", "-d", "-o", "postfix", "-m", mode));
        Stream.of(names).map(name -> directory.resolve(name).toString()).forEach(command::add);
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("cannot create the directories of Postfix");
        }
    }

    /** Where it takes mail by SMTP. */
    public int port() {
        return port;
    }

    /** Connects by SMTP, once Postfix is ready, and greets it. */
    public LmtpClient connect() throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        eventually(() -> isListening(address));
        var client = new LmtpClient(address);
        client.play("S: 220\nC: HELO client.example.org\nS: 250");
        return client;
    }

    private static boolean isListening(InetSocketAddress address) {
        try (var _ = new Socket(address.getAddress(), address.getPort())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether no mail waits. */
    public boolean isIdle() throws IOException {
        for (String queue : QUEUES) {
            try (Stream<Path> files = Files.walk(directory.resolve(queue))) {
                if (files.anyMatch(Files::isRegularFile)) {
                    return false;
                }
            } catch (UncheckedIOException moved) {
                return false; // a message has left this queue, perhaps for another one
            }
        }
        return true;
    }

    /** The log lines with this text. */
    public List<String> logged(String text) throws IOException {
        Path log = directory.resolve("mail.log");
        return Files.exists(log)
                ? Files.readAllLines(log).stream().filter(line -> line.contains(text)).toList()
                : List.of();
    }

    @Override
    public void close() {
        master.destroy();
        master.onExit().join();
    }
}
