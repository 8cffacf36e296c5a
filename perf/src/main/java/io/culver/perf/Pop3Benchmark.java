package io.culver.perf;

import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.measure.MboxMail;
import io.culver.perf.server.Certificate;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.Dovecot;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.StoreSetting;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code perf/pop3}: a program logs in, lists and loads 1,000 messages, from Culver and Dovecot.
 */
public final class Pop3Benchmark {
    private static final int MESSAGES = 1_000;
    private static final int ROUNDS = 41;

    /** What a session does after it has logged in and listed. */
    private enum Load {
        ONE_BY_ONE("loads all, one command at a time"),
        PIPELINED("loads all, with commands sent at once"),
        NOTHING("finds nothing new");

        private final String shown;

        Load(String shown) {
            this.shown = shown;
        }
    }

    private Pop3Benchmark() {}

    /**
     * Measures.
     *
     * @param arguments the root of the project, an empty directory, and optionally an mbox file
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Path directory = Path.of(arguments[1]);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path mbox = directory.resolve("mail.mbox");
        long octets =
                arguments.length > 2
                        ? new MboxMail(Path.of(arguments[2])).writeMbox(mbox, MESSAGES)
                        : new BenchmarkMail(MailMixture.chosen()).writeMbox(mbox, MESSAGES);
        Certificate certificate = Certificate.make(directory);
        InetSocketAddress own = FreePort.next();
        try (var culver =
                        new CulverProcess(
                                "Culver",
                                Path.of(arguments[0]),
                                directory.resolve("culver"),
                                new StoreSetting.Embedded(),
                                "",
                                certificate);
                var dovecot =
                        new Dovecot(
                                Files.createDirectory(directory.resolve("dovecot")),
                                certificate,
                                Dovecot.Kind.PLAIN)) {
            InetSocketAddress peer =
                    dovecot.pop3()
                            .orElseThrow(() -> new IllegalStateException("install dovecot-pop3d"));
            culver.start(List.of("--pop3-port=" + own.getPort(), "--pop3-tls-port=0"));
            dovecot.start();
            culver.importMbox(mbox);
            dovecot.importMbox(mbox);
            System.out.printf(
                    Locale.ROOT,
                    "%n| %,d messages of %.1f MB, ms | Culver | Dovecot |%n|---|--:|--:|%n",
                    MESSAGES,
                    (double) octets / 1e6);
            compare(List.of(own, peer));
        }
    }

    private static void compare(List<InetSocketAddress> servers)
            throws IOException, InterruptedException {
        QuietMachine.await();
        double[] first = new double[servers.size()];
        for (int server = 0; server < servers.size(); server++) {
            for (int round = 0; round < ROUNDS; round++) {
                double millis = session(servers.get(server), Load.ONE_BY_ONE);
                first[server] = round == 0 ? millis : first[server];
            }
        }
        print("the first session, which " + Load.ONE_BY_ONE.shown, first[0], first[1]);
        for (Load load : Load.values()) {
            QuietMachine.await();
            double[][] times = new double[servers.size()][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                for (int server = 0; server < servers.size(); server++) {
                    times[server][round] = session(servers.get(server), load);
                }
            }
            Stream.of(times).forEach(Arrays::sort);
            print("a session that " + load.shown, times[0][ROUNDS / 2], times[1][ROUNDS / 2]);
        }
    }

    private static void print(String name, double culver, double dovecot) {
        System.out.printf(Locale.ROOT, "| %s | %.1f | %.1f |%n", name, culver, dovecot);
    }

    /** Returns its milliseconds. */
    private static double session(InetSocketAddress server, Load load) throws IOException {
        long begin = System.nanoTime();
        try (Pop3Client client =
                Pop3Client.connect(server).logIn(TestAccount.NAME, TestAccount.PASSWORD)) {
            List<String> sizes = client.lines("LIST");
            if (sizes.size() != MESSAGES || client.lines("UIDL").size() != MESSAGES) {
                throw new IllegalStateException(server + " lists " + sizes.size() + " messages");
            }
            if (load == Load.PIPELINED) {
                client.send(
                        IntStream.rangeClosed(1, MESSAGES)
                                .mapToObj(it -> "RETR " + it)
                                .toArray(String[]::new));
            }
            for (int number = 1; load != Load.NOTHING && number <= MESSAGES; number++) {
                if (load == Load.ONE_BY_ONE) {
                    client.send("RETR " + number);
                }
                if (!sizes.get(number - 1).equals(number + " " + client.octets().length)) {
                    throw new IllegalStateException(server + " lists a wrong size for " + number);
                }
            }
            client.play("C: QUIT\nS: +OK");
        }
        return (double) (System.nanoTime() - begin) / 1e6;
    }
}
