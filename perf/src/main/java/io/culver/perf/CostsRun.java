package io.culver.perf;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.measure.AppendRate;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.CommandRate;
import io.culver.perf.measure.DeliveryRate;
import io.culver.perf.measure.DownloadRate;
import io.culver.perf.measure.HandshakeRate;
import io.culver.perf.measure.IdleConnections;
import io.culver.perf.measure.IdleCrowd;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.measure.MboxMail;
import io.culver.perf.measure.Measure;
import io.culver.perf.measure.MixtureRate;
import io.culver.perf.measure.Sizes;
import io.culver.perf.measure.SyncRate;
import io.culver.perf.measure.Transport;
import io.culver.perf.report.MarkdownTable;
import io.culver.perf.report.Report;
import io.culver.perf.report.Target;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.Dovecot;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Peer;
import io.culver.perf.server.Syncs;
import io.culver.perf.server.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * {@code perf/run --costs}: measures rates and what each operation costs beside Dovecot, on a new
 * server and on one that has settled.
 */
final class CostsRun implements Measurements {
    private static final int ROUNDS = 3;

    /**
     * A server has settled when its compilers take less of its processor time, in two runs in a
     * row.
     */
    private static final double SETTLED_PERCENT = 5;

    private static final Duration LONGEST_SETTLING = Duration.ofMinutes(4);
    private static final Duration AFTER_START = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofMinutes(5);
    private static final Duration SYNC = Duration.ofMillis(2);
    private static final String SLOW_DISK = ", syncs of 2 ms";

    /** Multiples of Dovecot's speed, by patterns for the names of figures. */
    private static final Map<String, Double> TARGETS =
            Map.of(
                    "FETCH of whole .*: processor time, settled",
                    1.5,
                    "FETCH of whole .*: processor time, after idling",
                    1.2,
                    "FETCH of whole .*: processor time, new",
                    0.6,
                    "APPEND, one after the other, settled",
                    0.7,
                    "APPEND, one after the other" + SLOW_DISK + ", settled",
                    2.0);

    private final BenchmarkServers creator;
    private final BenchmarkOptions options;
    private final Sizes sizes;
    private final Report report = Report.withTargets(CostsRun::targets);
    private final Steps steps = new Steps(report, Duration.ofHours(2));
    private final List<MailServer> servers = new ArrayList<>();
    private final List<Syncs> disks = new ArrayList<>();

    private record Row(Measure measure, boolean hasSlowDisk) {}

    CostsRun(BenchmarkServers creator, BenchmarkOptions options) {
        this.creator = creator;
        this.options = options;
        this.sizes = Sizes.quick(options.messages()).withWarmUp(Duration.ofMillis(500));
    }

    private static List<Target> targets(String figure) {
        return TARGETS.entrySet().stream()
                .filter(it -> figure.matches(it.getKey()))
                .map(it -> Target.beside(Dovecot.Kind.PLAIN.shown(), it.getValue()))
                .toList();
    }

    @Override
    public void measureAll(Runnable save) throws IOException, InterruptedException {
        CulverProcess culver = creator.culver("culver_costs", "");
        servers.add(culver);
        servers.addAll(dovecots(Dovecot.Kind.PLAIN, Dovecot.Kind.COMPRESSING));
        Path mbox = creator.directory().resolve("inbox.mbox");
        List<byte[]> arriving = writeMail(mbox);
        for (MailServer server : servers) {
            disks.add(server.observe());
            server.start();
            server.importMbox(mbox);
        }
        culver.rebuildIndex();

        List<Row> rows = rows(arriving);
        measureNewAndSettled(culver, rows, save);
        long idleSince = System.nanoTime();
        if (options.wants("idle connections")) {
            steps.attempt("idle connections", Report.OURS, this::measureIdleConnections);
            save.run();
        }
        if (!options.isSettledOnly() && options.wants(rows.getFirst().measure.name())) {
            Thread.sleep(IDLE.minusNanos(System.nanoTime() - idleSince));
            measureRounds(rows.getFirst(), "after idling");
            save.run();
        }
        culver.setEnvironment("CULVER_LOGIN_MECHANISMS", "PLAIN, SCRAM-SHA-256-PLUS");
        var handshakes = new Row(new HandshakeRate("TLS handshakes with Java's TLS", sizes), false);
        if (options.wants(handshakes.measure.name())) {
            culver.stop();
            culver.start();
            measureNewAndSettled(culver, List.of(handshakes), save);
        }
    }

    /** Writes the mail for INBOX, and returns further messages of its kind. */
    private List<byte[]> writeMail(Path mbox) throws IOException {
        if (options.mbox().isPresent()) {
            var given = new MboxMail(options.mbox().get());
            var _ = given.writeMbox(mbox, sizes.messages());
            return given.messages(sizes.appends());
        }
        var generated = new BenchmarkMail(MailMixture.chosen());
        var _ = generated.writeMbox(mbox, sizes.messages());
        return generated.messages(sizes.appends());
    }

    private List<MailServer> dovecots(Dovecot.Kind... kinds) throws IOException {
        List<MailServer> all = new ArrayList<>();
        if (options.peers().contains(Peer.DOVECOT) && Dovecot.isInstalled()) {
            for (Dovecot.Kind kind : kinds) {
                all.add(creator.dovecot(kind));
            }
        }
        return all;
    }

    private List<Row> rows(List<byte[]> arriving) {
        var append = new AppendRate(1, sizes, arriving);
        List<Row> rows =
                new ArrayList<>(
                        List.of(
                                new Row(new DownloadRate(sizes), false),
                                new Row(new DownloadRate(sizes, Transport.TLS), false),
                                new Row(new SyncRate(sizes, Transport.PLAIN), false),
                                new Row(new SyncRate(sizes, Transport.TLS), false),
                                new Row(append, false),
                                new Row(new AppendRate(1, sizes, arriving, Transport.TLS), false),
                                new Row(append, true)));
        Stream.concat(
                        CommandRate.all(sizes).stream(),
                        Stream.of(
                                new HandshakeRate("TLS handshakes", sizes),
                                new MixtureRate(sizes, arriving),
                                new DeliveryRate(sizes, arriving)))
                .forEach(it -> rows.add(new Row(it, false)));
        return rows;
    }

    private void measureNewAndSettled(CulverProcess culver, List<Row> all, Runnable save)
            throws IOException, InterruptedException {
        List<Row> rows = all.stream().filter(it -> options.wants(it.measure.name())).toList();
        int newRounds = options.isSettledOnly() || rows.isEmpty() ? 0 : ROUNDS;
        for (int round = 0; round < newRounds; round++) {
            culver.stop();
            culver.start();
            Thread.sleep(AFTER_START);
            for (Row row : rows) {
                QuietMachine.await();
                run(row, culver, new Report()); // so that seconds 5 to 9 are measured
                measureRound(row, "new", servers);
            }
            save.run();
        }
        for (Row row : rows) {
            settle(row, culver);
            measureRounds(row, "settled");
            save.run();
        }
    }

    private void settle(Row row, MailServer culver) throws InterruptedException {
        long begin = System.nanoTime();
        int calm = 0;
        while (calm < 2) {
            Usage before = culver.usage().orElseThrow();
            if (System.nanoTime() - begin > LONGEST_SETTLING.toNanos()
                    || !run(row, culver, new Report())) {
                report.remark(culver.name(), "**" + row.measure.name() + " did not settle**");
                return;
            }
            calm =
                    culver.usage().orElseThrow().since(before).compilerPercent() < SETTLED_PERCENT
                            ? calm + 1
                            : 0;
        }
    }

    private void measureRounds(Row row, String state) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            QuietMachine.await();
            measureRound(row, state, round % 2 == 0 ? servers : servers.reversed());
        }
    }

    /**
     * The first server is measured at once: in a pause, the compiler of a new one would catch up.
     */
    private void measureRound(Row row, String state, List<MailServer> order)
            throws IOException, InterruptedException {
        report.beginRound();
        report.appendToNames((row.hasSlowDisk ? SLOW_DISK : "") + ", " + state);
        for (MailServer server : order) {
            run(row, server, report);
            QuietMachine.await();
        }
    }

    @CanIgnoreReturnValue
    private boolean run(Row row, MailServer server, Report into) throws InterruptedException {
        disks.forEach(it -> it.delay(row.hasSlowDisk ? SYNC : Duration.ZERO));
        return steps.attempt(
                row.measure.name(), server.name(), () -> row.measure.run(server, into));
    }

    private void measureIdleConnections() throws IOException, InterruptedException {
        List<MailServer> empty = dovecots(Dovecot.Kind.HIBERNATING, Dovecot.Kind.PLAIN);
        empty.addFirst(creator.culver("culver_idle", IdleConnections.JAVA_OPTIONS));
        report.appendToNames("");
        try {
            for (MailServer server : empty) {
                var _ = server.observe();
                server.start();
            }
            Thread.sleep(AFTER_START);
            QuietMachine.await();
            new IdleCrowd().run(empty, report);
        } finally {
            empty.forEach(MailServer::close);
        }
    }

    @Override
    public String results(Map<String, String> setting) {
        return new MarkdownTable(Report.OURS).write(setting, report);
    }

    @Override
    public void close() {
        servers.forEach(MailServer::close);
    }
}
