package io.culver.perf.service;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.SearchCriteria;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.sample.MailGenerator;
import io.culver.search.SearchConfig;
import io.culver.search.SearchService;
import io.culver.search.copy.CopySettings;
import io.culver.search.index.IndexSettings;
import io.culver.storage.embedded.EmbeddedConfig;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Measures the search indexes of one large account or of many small ones: indexing generated mail,
 * opening the indexes again, and taking them over from another node.
 */
final class SearchIndexes {
    private static final SearchCriteria TEXT = new SearchCriteria.Body("harbour");
    private static final int REPETITIONS = 5;
    private static final int CLIENTS = 4;

    /** How long a failed search is repeated: indexing may exceed the time limit of a query. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private final LocalMailboxService mailbox;
    private final int messages;
    private final Report report;

    /** The accounts, each with its last change. */
    private final Map<AccountId, Long> accounts = new LinkedHashMap<>();

    private SearchIndexes(LocalMailboxService mailbox, int messages, Report report) {
        this.mailbox = mailbox;
        this.messages = messages;
        this.report = report;
    }

    static void measure(Path directory, int accounts, int messages, Report report)
            throws Exception {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory.resolve("store")));
                var mailbox = new LocalMailboxService(store)) {
            var indexes = new SearchIndexes(mailbox, messages, report);
            indexes.fill(accounts);
            indexes.measure(directory);
        }
    }

    private void fill(int count) throws Exception {
        var generator = new MailGenerator(new SplittableRandom(1));
        for (int i = 0; i < count; i++) {
            AccountId account = mailbox.newAccount();
            mailbox.create(account, "Mail");
            for (int done = 0; done < messages; done += LocalMailboxService.APPENDED_AT_ONCE) {
                int now = Math.min(LocalMailboxService.APPENDED_AT_ONCE, messages - done);
                List<byte[]> mail =
                        Stream.generate(() -> generator.next().octets()).limit(now).toList();
                accounts.put(account, mailbox.append(account, "Mail", mail).getModSeq());
            }
        }
    }

    private void measure(Path directory) throws Exception {
        Path first = directory.resolve("first");
        Run indexing = search(first);
        add(
                "Indexing mail",
                Unit.MESSAGES_PER_SECOND,
                List.of(messages * accounts.size() / indexing.seconds));
        add("Size of an index", Unit.KIBIBYTES, List.of(size(first) / 1024 / accounts.size()));
        List<Run> opened = new ArrayList<>();
        List<Run> takenOver = new ArrayList<>();
        for (int i = 0; i < REPETITIONS; i++) {
            opened.add(search(first));
            takenOver.add(search(directory.resolve("other-" + i)));
        }
        add("Heap of an open index", Unit.KIBIBYTES, opened.stream().map(Run::heap).toList());
        add("First search of an account", Unit.MILLISECONDS, millis(opened));
        add("First search on another node", Unit.MILLISECONDS, millis(takenOver));
        double copies = takenOver.stream().mapToDouble(Run::copies).sum();
        report.remark(
                "Indexes that another node took over",
                String.format(
                        Locale.ROOT,
                        "%.0f of %d; the others were indexed anew",
                        copies,
                        REPETITIONS * accounts.size()));
    }

    private void add(String what, Unit unit, List<Double> samples) {
        report.add(Report.OURS, Quantity.of(what, unit), Samples.of(samples));
    }

    private List<Double> millis(List<Run> runs) {
        return runs.stream().map(run -> run.seconds * 1000 / accounts.size()).toList();
    }

    /**
     * A search in each account, on a new node.
     *
     * @param heap the heap of an open index, in KiB
     * @param copies the number of indexes that the node took over
     */
    private record Run(double seconds, double heap, double copies) {}

    private Run search(Path directory) throws Exception {
        SearchConfig config =
                SearchConfig.of(directory)
                        .withAttachments(false)
                        .withIndexing(IndexSettings.OPEN_MAX, false)
                        .withCopies(
                                new CopySettings(
                                        true,
                                        messages,
                                        Duration.ofHours(1),
                                        DataSize.ofMebibytes(1 << 12)));
        var meters = new SimpleMeterRegistry();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var service =
                        SearchService.start(
                                config,
                                mailbox.nodes(),
                                Clock.systemUTC(),
                                new SecureRandom(),
                                meters);
                var server = InProcessServer.start(List.of(service.definition()), threads)) {
            double empty = LocalMailboxService.heap();
            long begin = System.nanoTime();
            searchAll(server.channel());
            double seconds = (System.nanoTime() - begin) / 1e9;
            double open = meters.get("search_open_indexes").gauge().value();
            return new Run(
                    seconds,
                    (LocalMailboxService.heap() - empty) * 1024 / open,
                    meters.get("search_copies_fetched_total").functionCounter().count());
        }
    }

    private static SearchGrpc.SearchBlockingStub stub(Channel channel) {
        return SearchGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.SILENCE);
    }

    private void searchAll(Channel channel) throws Exception {
        try (var clients = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<?>> searches = new ArrayList<>();
            accounts.forEach((account, modSeq) -> {
                var request =
                        QueryRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .addCriteria(CriteriaCodec.encode(TEXT))
                                .setMinSeq(modSeq)
                                .build();
                searches.add(clients.submit(() -> search(stub(channel), request)));
            });
            for (Future<?> search : searches) {
                search.get();
            }
        }
    }

    private static void search(SearchGrpc.SearchBlockingStub stub, QueryRequest request) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                stub.query(request);
                return;
            } catch (StatusRuntimeException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    private static double size(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum();
        }
    }
}
