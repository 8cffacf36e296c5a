package io.culver.perf;

import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.FirstResponses;
import io.culver.perf.measure.HeapUnderLoad;
import io.culver.perf.measure.IdleConnections;
import io.culver.perf.measure.ImportRate;
import io.culver.perf.measure.LargeMessages;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.measure.MboxMail;
import io.culver.perf.measure.Measure;
import io.culver.perf.measure.Sizes;
import io.culver.perf.measure.StartTime;
import io.culver.perf.report.MarkdownTable;
import io.culver.perf.report.Report;
import io.culver.perf.report.Target;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the requested measures on each server in turn. Those that compare servers are repeated in
 * rounds, and every second round has the opposite order.
 */
final class BenchmarkRun implements Measurements {
    static final String OURS = Report.OURS;

    private static final int ROUNDS = 3;
    private static final int ROUNDS_QUICK = 2;

    /** The import rate is sampled once for each file. */
    private static final int IMPORT_FILES = 4;

    private static final double IMPORT_EMBEDDED = 1_000;
    private static final double IMPORT_CASSANDRA = 300;

    /** The share of the embedded store's speed that one Cassandra node should reach. */
    private static final double TIMES_EMBEDDED = 0.5;

    /** How many times the speed of James, which is on Cassandra, too. */
    private static final double TIMES_JAMES = 5;

    /** No measure is started after this time. */
    private static final Duration TIME = Duration.ofHours(2);

    /** Leaves time for the last measure, so that a quick run takes at most 10 minutes. */
    private static final Duration TIME_QUICK = Duration.ofMinutes(7);

    private final BenchmarkServers creator;
    private final BenchmarkOptions options;
    private final Sizes sizes;
    private final Report report;
    private final Steps steps;
    private final List<MailServer> servers = new ArrayList<>();

    BenchmarkRun(BenchmarkServers creator, BenchmarkOptions options) {
        this.creator = creator;
        this.options = options;
        this.sizes =
                options.isQuick()
                        ? Sizes.quick(options.messages())
                        : Sizes.full(options.messages());
        this.report = report(options);
        this.steps = new Steps(report, options.isQuick() ? TIME_QUICK : TIME);
    }

    private static Report report(BenchmarkOptions options) {
        if (!options.isOnCassandra()) {
            return new Report();
        }
        boolean isBesideJames = options.peers().contains(Peer.JAMES);
        return Report.withTimesBest(isBesideJames ? TIMES_JAMES : TIMES_EMBEDDED);
    }

    @Override
    public void measureAll(Runnable save) throws IOException, InterruptedException {
        if (options.wants("start")) {
            steps.attempt("start", OURS, () -> StartTime.measure(creator::demo, report));
        }
        startAll();
        var mail = new BenchmarkMail(MailMixture.chosen());
        List<byte[]> arriving = mail.messages(sizes.appends());
        List<Measure> compared = wanted(Measures.compared(sizes, arriving));
        // a quick run has time only for what is compared
        List<Measure> others =
                options.isQuick() && options.only().isEmpty()
                        ? List.of()
                        : wanted(Measures.others(sizes, arriving));
        if (options.wants("import") || !compared.isEmpty() || !others.isEmpty()) {
            for (ImportRate one : imports(mail)) {
                measure(List.of(one), 1, save);
            }
            measure(List.of(new FirstResponses(sizes)), 1, save);
        }
        measure(compared, options.isQuick() ? ROUNDS_QUICK : ROUNDS, save);
        measure(others, 1, save);
        if (!options.isQuick() || options.only().isPresent()) {
            measureAlone(mail);
            save.run();
        }
    }

    private void startAll() throws IOException, InterruptedException {
        List<MailServer> all = new ArrayList<>(List.of(creator.culver("culver_perf", "")));
        if (options.checkout().isPresent()) {
            all.add(creator.before(options.checkout().get()));
        }
        all.addAll(creator.peers());
        for (MailServer server : all) {
            servers.add(server);
            if (!steps.attempt("start", server.name(), server::start)) {
                servers.remove(server);
                server.close();
            }
        }
    }

    private List<Measure> wanted(List<Measure> measures) {
        return measures.stream().filter(measure -> options.wants(measure.name())).toList();
    }

    /** Runs each measure on all servers before the next measure. */
    private void measure(List<Measure> measures, int rounds, Runnable save)
            throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            report.beginRound();
            List<MailServer> order = round % 2 == 0 ? servers : servers.reversed();
            for (Measure measure : measures) {
                if (steps.isTooLateFor(measure.name())) {
                    return;
                }
                for (MailServer server : order) {
                    measure(measure, server);
                }
                save.run();
            }
        }
    }

    private void measure(Measure measure, MailServer server)
            throws IOException, InterruptedException {
        QuietMachine.await();
        steps.attempt(measure.name(), server.name(), () -> measure.run(server, report));
    }

    private List<ImportRate> imports(BenchmarkMail mail) throws IOException {
        int inFile = options.messages() / IMPORT_FILES;
        MboxWriter writer = mail::writeMbox;
        String kind = " generated messages of ";
        if (options.mbox().isPresent()) {
            writer = new MboxMail(options.mbox().get())::writeMbox;
            kind = " messages from " + options.mbox().get().getFileName() + ", of ";
        }
        var rate = Target.atLeast(options.isOnCassandra() ? IMPORT_CASSANDRA : IMPORT_EMBEDDED);
        int all = IMPORT_FILES * inFile;
        List<ImportRate> imports = new ArrayList<>();
        long octets = 0;
        for (int i = 1; i <= IMPORT_FILES; i++) {
            Path file = creator.directory().resolve("mail-" + i + ".mbox");
            octets += writer.write(file, inFile);
            imports.add(new ImportRate(file, inFile, i * inFile, all, rate));
        }
        report.remark("Mail", all + kind + octets / all + " octets on average");
        return imports;
    }

    /** Writes the next messages to an mbox file and returns the number of their octets. */
    @FunctionalInterface
    private interface MboxWriter {
        long write(Path file, int count) throws IOException;
    }

    /** The measures for which Culver has a process of its own, with options for its memory. */
    private void measureAlone(BenchmarkMail mail) throws IOException, InterruptedException {
        var idle = new IdleConnections(sizes);
        if (options.wants(idle.name()) && !steps.isTooLateFor(idle.name())) {
            measurePeers(idle);
            try (CulverProcess fresh =
                    creator.culver("culver_idle", IdleConnections.JAVA_OPTIONS)) {
                if (steps.attempt("start", OURS, fresh::start)) {
                    measure(idle, fresh);
                }
            }
        }
        var large = new LargeMessages(mail);
        if (options.wants(large.name()) && !steps.isTooLateFor(large.name())) {
            measurePeers(large);
            Path log = creator.directory().resolve("gc.log");
            try (CulverProcess small =
                    creator.culver("culver_large", HeapUnderLoad.javaOptions(log))) {
                steps.attempt(
                        large.name() + " with " + HeapUnderLoad.HEAP,
                        OURS,
                        () -> HeapUnderLoad.measure(small, log, large, report));
            }
        }
    }

    private void measurePeers(Measure measure) throws IOException, InterruptedException {
        for (MailServer server : servers) {
            if (!server.name().equals(OURS)) {
                measure(measure, server);
            }
        }
    }

    @Override
    public String results(Map<String, String> setting) {
        return new MarkdownTable(OURS).write(setting, report);
    }

    @Override
    public void close() {
        servers.forEach(MailServer::close);
    }
}
