package io.culver.perf.cluster;

import static io.culver.perf.cluster.ImapUsers.ACTIVE;
import static io.culver.perf.cluster.ImapUsers.CLIENTS;
import static io.culver.perf.cluster.ImapUsers.FEW_CLIENTS;

import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** A version of Culver. Each kind of account is made when a row first needs it. */
final class CulverSubject implements Subject {
    /**
     * A search node replaces a document worker that stays busy by one with the optimizing compiler.
     */
    private static final int REBUILDS_UNTIL_OPTIMIZED = 20;

    private static final Duration BETWEEN_POLLS = Duration.ofMinutes(15);
    private static final String OLD = "old";
    private static final String NEW = "new";

    /** Together larger than the cache of accounts, so that each has been evicted at its turn. */
    private static final List<String> LARGE = ImapUsers.names("large", 40);

    /** The accounts of rows that use each only once last for a warm-up and the measured rounds. */
    private final int singleUses;

    private final String name;
    private final CulverSite culver;
    private final ClusterOptions options;
    private final ImapUsers users;
    private final List<String> phones;
    private final List<String> readers;
    private final Set<List<String>> made = new HashSet<>();
    private Optional<Instant> lastPoll = Optional.empty();

    CulverSubject(String name, CulverSite culver, Bench bench) {
        this.name = name;
        this.culver = culver;
        options = bench.options();
        singleUses = 1 + options.rounds();
        users = new ImapUsers(culver.imap(), bench.corpus());
        phones = ImapUsers.names("phone", singleUses * options.size(100));
        readers = ImapUsers.names("reader", options.isQuick() ? 1 : 4);
        culver.add(ACTIVE);
        ACTIVE.forEach(it -> users.fill(it, 1));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Map<Long, String> processes() {
        return culver.processes();
    }

    @Override
    public Figures counts() throws IOException {
        return culver.counts();
    }

    @Override
    public boolean hasUpkeepWithin(Duration time) throws IOException {
        return culver.visitsAccountsWithin(time);
    }

    /** By how many octets each table grows for a message. */
    Figures disk(Row row) throws IOException, InterruptedException {
        Figures before = culver.compacted();
        if (row == Row.OLD_DISK) {
            makeOld();
        } else {
            make(
                    List.of(NEW),
                    () ->
                            Work.repeat(
                                    CLIENTS,
                                    CLIENTS,
                                    (_, _) -> users.fill(NEW, options.messages() / CLIENTS)));
        }
        return culver.compacted().minus(before).times(1.0 / options.messages());
    }

    /** Lets the phones of {@link Row#LATE_POLL} log in, and see their one message. */
    void pollEarly() throws IOException, InterruptedException {
        culver.add(phones);
        Work.repeat(
                CLIENTS / 2,
                phones.size(),
                (_, it) -> {
                    users.fill(phones.get(it), 1);
                    users.poll(phones.get(it));
                });
        lastPoll = Optional.of(Instant.now());
    }

    @Override
    public Work prepare(Row row) throws IOException, InterruptedException {
        return switch (row) {
            case NOOP -> users.noops();
            case STORE -> users.stores();
            case POLL -> users.polls();
            case APPEND -> users.appends();
            case DELIVERY -> deliveries((client, _) -> ACTIVE.get(client));
            case COLD_POLL -> coldPolls();
            case COLD_DELIVERY -> coldDeliveries();
            case FETCH -> downloads();
            case SYNC -> {
                makeReaders();
                yield users.syncs(readers, options.messages());
            }
            case INDEXING -> {
                makeReaders();
                yield new Work(1, (_, _) -> index(readers.getLast()))
                        .inRoundsOf(1)
                        .warmAfter(REBUILDS_UNTIL_OPTIMIZED)
                        .ofItems(options.messages());
            }
            case ENVELOPES -> {
                makeReaders();
                yield envelopes(readers.getFirst());
            }
            case OLD_ENVELOPES -> {
                makeOld();
                yield envelopes(OLD);
            }
            case SEARCH -> {
                makeReaders();
                culver.index(readers.getLast());
                yield users.searches(readers.getLast());
            }
            case FIRST_POLL -> {
                List<String> unused = ImapUsers.names("unused", singleUses * options.size(40));
                culver.add(unused);
                yield singlePolls(unused);
            }
            case LATE_POLL -> latePolls();
            case OLD_DISK, NEW_DISK ->
                    throw new IllegalArgumentException(row.text() + " has no rounds");
        };
    }

    private void make(List<String> accounts, Work.Step filling)
            throws IOException, InterruptedException {
        if (!made.contains(accounts)) {
            culver.add(accounts);
            filling.run();
            made.add(accounts);
        }
    }

    private void makeOld() throws IOException, InterruptedException {
        make(
                List.of(OLD),
                () -> {
                    culver.importInto(List.of(OLD), Duration.ofDays(365));
                    culver.index(OLD);
                    culver.move(OLD);
                    culver.compacted();
                });
    }

    private void index(String account) throws IOException {
        try {
            culver.index(account);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private void makeReaders() throws IOException, InterruptedException {
        make(readers, () -> culver.importInto(readers, Duration.ZERO));
    }

    private void makeLarge() throws IOException, InterruptedException {
        make(
                LARGE,
                () -> {
                    Work.repeat(FEW_CLIENTS, LARGE.size(), (_, it) -> enlarge(LARGE.get(it)));
                    evict(); // writes their checkpoints
                    culver.flush();
                });
    }

    private void enlarge(String account) {
        users.fill(account, 10);
        try (ImapClient session = users.select(account)) {
            for (int i = 0; i < 10; i++) {
                session.command("COPY 1:* INBOX").orThrow();
            }
            // Without a checkpoint, a load would only replay the few entries of the copies.
            for (int i = 1; i <= CheckpointLimits.TAIL_ENTRIES_AT_EVICTION; i++) {
                session.command("STORE " + 100 * i + " +FLAGS.SILENT (\\Seen)").orThrow();
            }
        }
    }

    private void evict() throws IOException, InterruptedException {
        Work.repeat(FEW_CLIENTS, LARGE.size(), (_, it) -> users.poll(LARGE.get(it)));
    }

    private Work coldPolls() throws IOException, InterruptedException {
        makeLarge();
        return new Work(FEW_CLIENTS, (_, it) -> users.poll(LARGE.get(it % LARGE.size())));
    }

    private Work coldDeliveries() throws IOException, InterruptedException {
        makeLarge();
        List<String> absent = ImapUsers.names("absent", options.size(400));
        culver.add(absent);
        Work work =
                deliveries((_, it) -> absent.get(it % absent.size()))
                        .inRoundsOf(absent.size())
                        .after(this::evict);
        work.round(Duration.ofDays(1)); // an account's very first mail is no usual one
        return work;
    }

    private Work deliveries(BiFunction<Integer, Integer, String> recipient) throws IOException {
        List<LmtpClient> mtas = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            mtas.add(new LmtpClient(culver.lmtp()));
            mtas.getLast().greet();
        }
        Work.Unit delivery =
                (client, number) -> {
                    String reply =
                            mtas.get(client)
                                    .deliver(recipient.apply(client, number), users.nextMessage());
                    if (!reply.startsWith("250")) {
                        throw new IOException("a delivery was refused: " + reply);
                    }
                };
        return new Work(CLIENTS, delivery)
                .closing(mtas.stream().<Closeable>map(it -> it::close).toList());
    }

    private Work downloads() throws IOException, InterruptedException {
        makeReaders();
        // Three in eight messages stay unread until they are measured.
        int round = options.size(3 * options.messages() / 2 / options.rounds());
        return users.downloads(readers, options.messages())
                .inRoundsOf(round)
                .warmingUpWithFirst(readers.size() * options.messages() - options.rounds() * round);
    }

    private Work envelopes(String account) {
        return users.envelopes(account, options.messages())
                .inRoundsOf(options.size(60))
                .limitedTo(options.messages() - ImapUsers.ENVELOPES);
    }

    private Work latePolls() throws InterruptedException {
        Instant last = lastPoll.orElseThrow(() -> new IllegalStateException("no phone has polled"));
        Thread.sleep(Duration.between(Instant.now(), last.plus(BETWEEN_POLLS)));
        return singlePolls(phones);
    }

    private Work singlePolls(List<String> accounts) {
        return new Work(FEW_CLIENTS, (_, it) -> users.poll(accounts.get(it)))
                .inRoundsOf(accounts.size() / singleUses)
                .limitedTo(accounts.size());
    }

    @Override
    public void close() throws IOException {
        culver.close();
    }
}
