package io.culver.perf;

import static io.culver.perf.BenchmarkRun.OURS;
import static io.culver.perf.WaitsTargets.BEFORE;

import io.culver.perf.measure.AppendRate;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.DeliveryRate;
import io.culver.perf.measure.DownloadRate;
import io.culver.perf.measure.FirstDownloads;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.measure.MboxMail;
import io.culver.perf.measure.Measure;
import io.culver.perf.measure.Sizes;
import io.culver.perf.measure.StressRate;
import io.culver.perf.measure.WarmCommands;
import io.culver.perf.report.MarkdownTable;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.Dovecot;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Peer;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code perf/run --waits}: measures what people wait for, beside the peers and an earlier version.
 * It has three parts, each with new servers: {@code import}, {@code embedded} and {@code
 * cassandra}.
 */
final class WaitsRun implements Measurements {
    /** The large import has this many times the messages of the other measures. */
    private static final int LARGE = 4;

    /** The longest wait until the earlier imports are indexed. */
    private static final Duration INDEXING = Duration.ofMinutes(15);

    /** From the start of a server until its import. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final int COMMANDS = 9;

    /** Rounds of the measures that take seconds, in which the servers take turns. */
    private static final int ROUNDS = 3;

    /** Rounds before these, until the JVMs have compiled the work. */
    private static final int WARM_UP_ROUNDS = 4;

    private static final double KIBIBYTES_IN_MEBIBYTE = 1024;

    private final BenchmarkServers creator;
    private final BenchmarkOptions options;
    private final Sizes sizes;
    private final Report report = Report.withTargets(WaitsTargets::of);
    private final Steps steps = new Steps(report, Duration.ofHours(2));
    private final BenchmarkMail generated = new BenchmarkMail(MailMixture.chosen());
    private final List<byte[]> arriving;
    private final Optional<MboxMail> given;
    private final List<MailServer> running = new ArrayList<>();

    WaitsRun(BenchmarkServers creator, BenchmarkOptions options) throws IOException {
        this.creator = creator;
        this.options = options;
        this.sizes = Sizes.quick(options.messages());
        this.arriving = generated.messages(sizes.appends());
        this.given =
                options.mbox().isPresent()
                        ? Optional.of(new MboxMail(options.mbox().get()))
                        : Optional.empty();
    }

    @Override
    public void measureAll(Runnable save) throws IOException, InterruptedException {
        if (options.wants("import")) {
            measureImport();
            save.run();
        }
        if (options.wants("embedded")) {
            measureEmbedded();
            save.run();
        }
        if (options.wants("cassandra")) {
            measureCassandra();
            save.run();
        }
    }

    private void measureImport() throws IOException, InterruptedException {
        int messages = LARGE * sizes.messages();
        Path first = mbox("large", messages);
        Path warmUp = mbox("warm-up", messages);
        Path last = mbox("last", messages);
        for (int round = 0; round < ROUNDS; round++) {
            report.beginRound();
            importIntoNewServers(List.of(first, warmUp, last), messages);
        }
    }

    private void importIntoNewServers(List<Path> files, int messages)
            throws IOException, InterruptedException {
        List<MailServer> servers = new ArrayList<>(versions(StoreSetting.Embedded::new));
        if (options.peers().contains(Peer.DOVECOT)) {
            creator.peer(Peer.DOVECOT).ifPresent(servers::add);
            creator.peer(Peer.DOVECOT_PREPARING).ifPresent(servers::add);
            if (Dovecot.isInstalled()) {
                servers.add(creator.dovecot(Dovecot.Kind.COMPRESSING));
            }
        }
        for (MailServer server : servers) {
            if (start(server)) {
                Thread.sleep(server instanceof CulverProcess ? SETTLING : Duration.ZERO);
                rate(
                        "Import of %,d messages into a new server",
                        messages, server, () -> server.importMbox(files.getFirst()));
                if (server instanceof CulverProcess) {
                    steps.attempt("warm-up", server.name(), () -> server.importMbox(files.get(1)));
                }
                QuietMachine.await(INDEXING);
                rate(
                        "Import of %,d messages into a warm server",
                        messages, server, () -> server.importMbox(files.getLast()));
            }
            close();
        }
    }

    private void measureEmbedded() throws IOException, InterruptedException {
        Path mbox = mbox("inbox", sizes.messages());
        List<CulverProcess> versions = versions(StoreSetting.Embedded::new);
        for (CulverProcess culver : versions) {
            if (start(culver)) {
                steps.attempt("import", culver.name(), () -> culver.importMbox(mbox));
                steps.attempt("commands", culver.name(), () -> measureCommands(culver));
            }
        }
        measureIndexing(versions);
        for (MailServer peer : creator.peers()) {
            if (start(peer)) {
                steps.attempt("import", peer.name(), () -> peer.importMbox(mbox));
            }
        }
        measure(new FirstDownloads(sizes), new WarmCommands(sizes), new DownloadRate(sizes));
        measure(new AppendRate(1, sizes, arriving), new DeliveryRate(sizes, arriving));
        for (CulverProcess culver : versions.reversed()) {
            steps.attempt("stress", culver.name(), () -> measureStress(culver));
        }
        Thread.sleep(IDLE);
        for (CulverProcess culver : versions) {
            steps.attempt("memory", culver.name(), () -> addMemory("a minute later", culver));
        }
        close();
    }

    private void measureIndexing(List<CulverProcess> versions)
            throws IOException, InterruptedException {
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            report.beginRound();
            for (CulverProcess culver : versions) {
                if (round < 0) {
                    steps.attempt("indexing", culver.name(), culver::rebuildIndex);
                } else {
                    rate("Indexing %,d messages", sizes.messages(), culver, culver::rebuildIndex);
                }
            }
        }
    }

    private void measureCommands(CulverProcess culver) throws IOException, InterruptedException {
        QuietMachine.await();
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            seconds.add(culver.listAccounts().toNanos() / 1e9);
        }
        report.add(
                culver.name(),
                Quantity.of("`./culver account list`", Unit.SECONDS),
                Samples.of(seconds));
    }

    private void measureStress(CulverProcess culver) throws IOException, InterruptedException {
        QuietMachine.await();
        new StressRate(sizes, arriving).run(culver, report);
        addMemory("after the stress", culver);
    }

    private void addMemory(String when, MailServer server) throws IOException {
        report.add(
                server.name(),
                Quantity.of("Resident memory " + when, Unit.MEBIBYTES),
                Samples.of(server.residentKibibytes() / KIBIBYTES_IN_MEBIBYTE));
    }

    /** The first import and the first rounds of the others are a warm-up, also of Cassandra. */
    private void measureCassandra() throws IOException, InterruptedException {
        Path first = mbox("first", sizes.messages());
        Path second = mbox("second", sizes.messages());
        report.appendToNames(" on Cassandra");
        try (var node = CassandraNode.start(NodeSetting.ofLongLife(CommitLogSync.BATCH))) {
            int[] keyspaces = {0};
            for (CulverProcess culver :
                    versions(() ->
                            new StoreSetting.Cassandra(
                                    node.contactPoint(),
                                    node.datacenter(),
                                    "waits_" + ++keyspaces[0]))) {
                if (start(culver)) {
                    steps.attempt("import", culver.name(), () -> culver.importMbox(first));
                    steps.attempt("indexing", culver.name(), culver::rebuildIndex);
                }
            }
            for (MailServer culver : running) {
                rate(
                        "Import of %,d more messages",
                        sizes.messages(), culver, () -> culver.importMbox(second));
                Thread.sleep(SETTLING); // it is indexed meanwhile
            }
            measureWarm(new DeliveryRate(sizes, arriving), WARM_UP_ROUNDS);
            measureWarm(new AppendRate(1, sizes, arriving), 1);
        } finally {
            close();
        }
    }

    private void measureWarm(Measure measure, int warmUpRounds)
            throws IOException, InterruptedException {
        for (int round = 0; round < warmUpRounds; round++) {
            for (MailServer culver : running) {
                steps.attempt("warm-up", culver.name(), () -> measure.run(culver, new Report()));
            }
        }
        for (int round = 0; round < ROUNDS; round++) {
            report.beginRound();
            measure(measure);
        }
    }

    private List<CulverProcess> versions(Supplier<StoreSetting> store) throws IOException {
        List<CulverProcess> versions = new ArrayList<>();
        versions.add(creator.culver(OURS, Optional.empty(), store.get()));
        if (options.checkout().isPresent()) {
            versions.add(creator.culver(BEFORE, options.checkout(), store.get()));
        }
        return versions;
    }

    private Path mbox(String name, int messages) throws IOException {
        Path file = creator.directory().resolve(name + ".mbox");
        long octets =
                given.isPresent()
                        ? given.get().writeMbox(file, messages)
                        : generated.writeMbox(file, messages);
        System.out.println(name + ".mbox has " + octets + " octets");
        return file;
    }

    private boolean start(MailServer server) throws InterruptedException {
        Optional.ofNullable(WaitsTargets.WORK.get(server.name()))
                .ifPresent(it -> report.remark(server.name(), it));
        boolean isStarted = steps.attempt("start", server.name(), server::start);
        if (isStarted) {
            running.add(server);
        } else {
            server.close();
        }
        return isStarted;
    }

    /**
     * @param format of the figure's name, with the number of messages
     */
    private void rate(String format, int messages, MailServer server, Steps.Step work)
            throws IOException, InterruptedException {
        var quantity =
                Quantity.of(String.format(Locale.ROOT, format, messages), Unit.MESSAGES_PER_SECOND);
        QuietMachine.await();
        long begin = System.nanoTime();
        if (steps.attempt(quantity.name(), server.name(), work)) {
            report.add(
                    server.name(),
                    quantity,
                    Samples.of(messages * 1e9 / (System.nanoTime() - begin)));
        }
    }

    private void measure(Measure... measures) throws IOException, InterruptedException {
        for (Measure measure : measures) {
            for (MailServer server : running) {
                QuietMachine.await();
                steps.attempt(measure.name(), server.name(), () -> measure.run(server, report));
            }
        }
    }

    @Override
    public String results(Map<String, String> setting) {
        return new MarkdownTable(OURS).write(setting, report);
    }

    @Override
    public void close() {
        running.forEach(MailServer::close);
        running.clear();
    }
}
