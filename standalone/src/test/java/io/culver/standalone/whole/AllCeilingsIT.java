package io.culver.standalone.whole;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.web.HttpLimits;
import io.culver.imap.limits.FrontendLimits;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.limits.QuestionLimits;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.runtime.memory.HeapShare;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.SmallMachine.Metrics;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** One process with 1 GiB of memory survives a load that approaches all its ceilings at once. */
@Proof
@EnabledOnOs(OS.LINUX)
class AllCeilingsIT {
    /** Their indexes need more than the share for open ones. */
    private static final List<String> USERS = names("user", 60);

    /** Their accounts need more than the share for accounts. */
    private static final List<String> HOARDERS = names("hoarder", 10);

    private static final int HOARDED = 90_000;

    /** Their envelopes need more than the cache of FETCH. */
    private static final int DISTINCT = 4_000;

    private static final List<String> PHONES = names("phone", 8);
    private static final String RECIPIENT = "recipient";
    private static final String READER = "reader";
    private static final int ROUNDS = 2;

    /** The server tracks 380 pairs of a user and an address with wrong passwords. */
    private static final int GUESSES_OF_ROUND = 190;

    /** A cache drops whole accounts and indexes, so it is never exactly full. */
    private static final double APPROACHED = 0.8;

    private static final Duration SAMPLING = Duration.ofMillis(200);

    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> peaks = new TreeMap<>();
    private Map<String, Double> fullest = Map.of("none", 0.0);
    private int sorted;

    @Test
    void survivesAllCeilingsAtOnceWithOneGibibyte(@TempDir Path folder) throws Exception {
        try (var server = new SmallMachine(folder)) {
            try {
                addMail(server);
                try (var crowd = new Crowd(server)) {
                    connect(server, crowd);
                    for (int round = 0; round < ROUNDS; round++) {
                        work(server, crowd, round);
                    }
                    crowd.wake();
                }
                assertServesAndHasAllMail(server);
                measure(server);
            } catch (IOException | RuntimeException | AssertionError failure) {
                throw new AssertionError(server.output(), failure);
            } finally {
                System.out.println("Fullest moment: " + fullest + "; peaks in MiB: " + peaks);
            }
            Metrics metrics = server.metrics();
            assertTrue(least(fullest) >= APPROACHED, fullest.toString());
            assertTrue(metrics.sum("culver_owner_evictions_total") > 0);
            assertTrue(metrics.sum("culver_transfer_refusals_total") > 0);
            assertTrue(metrics.sum("culver_limit_hits_total", "sort-keys") > 0);
            assertTrue(
                    metrics.sum("culver_password_hash_seconds_count") > ROUNDS * GUESSES_OF_ROUND);
            long workers = peaks.getOrDefault("workers", 0L);
            long resident = peaks.getOrDefault("server", 0L) + workers;
            assertTrue(workers > 0 && resident < SmallMachine.MEMORY.octets() >> 20, "" + peaks);
            assertFalse(server.output().contains("OutOf"), server::output);
        }
    }

    private void addMail(SmallMachine server) throws IOException {
        try (var operator = AdministrationClient.open(server.data)) {
            for (List<String> names :
                    List.of(USERS, HOARDERS, PHONES, List.of(RECIPIENT, READER))) {
                for (String name : names) {
                    operator.addAccount(new LoginName(name), Secret.of(CulverProcess.PASSWORD));
                }
            }
        }
        for (String phone : PHONES) {
            try (ImapClient client = server.selecting(phone)) {
                client.append("INBOX", AttachedFile.of(6 << 20)).orThrow();
            }
        }
        try (ImapClient client = server.selecting(READER)) {
            client.append("INBOX", AttachedFile.of(35 << 20)).orThrow();
        }
        for (String hoarder : HOARDERS) {
            hoard(server, hoarder, hoarder.equals(HOARDERS.getFirst()) ? DISTINCT : 100);
        }
        try (ImapClient client = server.selecting(HOARDERS.getFirst())) {
            int count = 5_000;
            for (; sort(client, count).isOk() && count < HOARDED; count += count / 8) {
                sorted = count;
            }
        }
    }

    private static void hoard(SmallMachine server, String user, int distinct) {
        try (ImapClient client = server.selecting(user)) {
            for (int first = 0; first < distinct; first += 100) {
                String messages =
                        IntStream.range(first, first + 100)
                                .mapToObj(it -> letter(user + it, 20))
                                .map(it -> " {" + it.length() + "+}\r\n" + it)
                                .collect(Collectors.joining());
                client.command("APPEND INBOX" + messages).orThrow();
            }
            for (int stored = distinct; stored < HOARDED; stored *= 2) {
                client.command("COPY 1:" + Math.min(stored, HOARDED - stored) + " INBOX").orThrow();
            }
        }
    }

    /** Leaves a fifth of the connections to transfers and to the clients that work. */
    private static void connect(SmallMachine server, Crowd crowd) throws IOException {
        Metrics metrics = server.metrics();
        for (int i = 0; i < LmtpLimits.CONNECTIONS * 9 / 10; i++) {
            crowd.idleMta();
        }
        for (int i = 0; i < QuestionLimits.CONNECTIONS * 9 / 10; i++) {
            crowd.begin("auth", "");
            crowd.begin("lookup", "");
        }
        HOARDERS.forEach(crowd::idle);
        long idle = connections(metrics) * 8 / 10 - beforeLogin(metrics) - HOARDERS.size();
        for (int i = 0; i < idle; i++) {
            crowd.idle(USERS.get(i % USERS.size()));
        }
        for (String phone : PHONES) {
            crowd.unfinishedJmapRequest(phone);
        }
        fillByPop3(crowd, metrics);
        int streams = 0;
        while (crowd.eventStream(USERS.get(streams % USERS.size()))) {
            streams++;
        }
        assertTrue(streams > 80, streams + " event streams");
    }

    /** Each session has a list of all messages, so these hold the whole budget in the heap. */
    private static void fillByPop3(Crowd crowd, Metrics metrics) throws IOException {
        Pop3Client first = crowd.pop3(HOARDERS.getLast());
        Pop3Client last = first;
        for (long held = 0; held < metrics.share(HeapShare.TRANSFERS); held += 16 * HOARDED) {
            last = crowd.pop3(HOARDERS.getLast());
        }
        assertEquals(Pop3Client.CLOSED, first.reply());
        assertTrue(last.command("STAT").startsWith("+OK " + HOARDED));
    }

    /** Fills the ceilings whose clients time out or are ended, and works meanwhile. */
    private void work(SmallMachine server, Crowd crowd, int round) throws Exception {
        try (var waiting = new Crowd(server);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Metrics metrics = server.metrics();
            waiting.begin("sieve", "");
            long forms = metrics.share(HeapShare.HTTP_CONNECTIONS) / HttpLimits.CONNECTION_OCTETS;
            for (int i = 0; i < forms; i++) {
                waiting.unfinishedForm();
            }
            List<Future<?>> running = new ArrayList<>();
            for (Callable<Boolean> job : jobs(server, crowd, round)) {
                running.add(threads.submit(job));
            }
            for (int i = 0; !running.stream().allMatch(Future::isDone); i++) {
                Map<String, Double> full = measure(server);
                double connections = full.getOrDefault("connections", 0.0);
                if (full.getOrDefault("transfers", 0.0) < 0.95 && connections < 0.97) {
                    waiting.stalledTransfers(PHONES.get(i % PHONES.size()));
                }
                double missing = 0.82 - connections;
                for (int n = 0; n < missing * (double) connections(metrics); n++) {
                    waiting.beforeLogin();
                }
                LockSupport.parkNanos(SAMPLING.toNanos());
            }
            for (Future<?> job : running) {
                job.get();
            }
        }
    }

    private List<Callable<Boolean>> jobs(SmallMachine server, Crowd crowd, int round) {
        return List.of(
                () -> {
                    crowd.wake();
                    return true;
                },
                () -> sortAndFetch(server),
                () -> loadAccounts(server),
                () -> search(server, round),
                () -> deliverLongTexts(server, round),
                () -> download(server),
                () -> guess(server, round));
    }

    private boolean sortAndFetch(SmallMachine server) {
        try (ImapClient client = server.selecting(HOARDERS.getFirst())) {
            sort(client, sorted).orThrow();
            for (int i = 0; i < 2; i++) { // a long FETCH is cached when it is repeated
                client.command("FETCH 1:" + DISTINCT + " (ENVELOPE BODYSTRUCTURE)").orThrow();
            }
        }
        return true;
    }

    private boolean loadAccounts(SmallMachine server) {
        for (String hoarder : HOARDERS) {
            try (ImapClient client = server.selecting(hoarder)) {
                sort(client, sorted / 4).orThrow();
            }
        }
        return true;
    }

    private static boolean search(SmallMachine server, int round) {
        for (String user : USERS) {
            try (ImapClient client = server.selecting(user)) {
                client.append("INBOX", letter(user + round, 5_000).getBytes(US_ASCII)).orThrow();
                searchIndex(client);
            }
        }
        return true;
    }

    private boolean deliverLongTexts(SmallMachine server, int round) throws IOException {
        deliver(server, letter("text" + round, 500_000));
        String document =
                "Content-Type: application/rtf\r\n\r\n{\\rtf1 %s}\r\n"
                        .formatted(words(round, 200_000));
        deliver(server, "Subject: document" + round + "\r\n" + document);
        try (ImapClient client = server.selecting(RECIPIENT)) {
            searchIndex(client);
        }
        return true;
    }

    private void deliver(SmallMachine server, String message) throws IOException {
        try (var mta = new LmtpClient(server.port("lmtp"))) {
            mta.greet();
            String reply = mta.deliver(RECIPIENT, message.getBytes(US_ASCII));
            assertTrue(reply.startsWith("250"), reply);
            acknowledged.add(message);
        }
    }

    /** Fast clients get larger buffers, beyond the budget that the stalled ones fill. */
    private static boolean download(SmallMachine server) {
        try (ImapClient client = server.selecting(READER)) {
            for (int i = 0; i < 3; i++) {
                client.command("FETCH 1 BODY.PEEK[]").orThrow();
            }
        }
        return true;
    }

    private static boolean guess(SmallMachine server, int round) throws IOException {
        for (int i = 1; i <= GUESSES_OF_ROUND; i++) {
            try (var socket = new Socket()) {
                var from = InetAddress.ofLiteral("127.1.%s.%s".formatted(round, i));
                socket.bind(new InetSocketAddress(from, 0));
                socket.connect(server.port("imap"));
                var client = ImapClient.over(socket);
                client.read();
                assertFalse(client.login("nobody%s-%s".formatted(round, i), "wrong").isOk());
            }
        }
        return true;
    }

    /** Records the peaks, and returns how full each ceiling with a metric is now. */
    private Map<String, Double> measure(SmallMachine server) throws IOException {
        Metrics now = server.metrics();
        Map<String, Double> full = new TreeMap<>();
        full.put("connections", now.sum("imap_connections") / (double) connections(now));
        full.put("LMTP connections", now.sum("lmtp_connections") / LmtpLimits.CONNECTIONS);
        full.put(
                "accounts",
                now.sum("culver_owner_heap_bytes") / now.sum("culver_owner_heap_max_bytes"));
        full.put(
                "transfers",
                now.sum("culver_transfer_memory_bytes") / (double) now.share(HeapShare.TRANSFERS));
        full.put(
                "indexes",
                now.sum("search_open_indexes_heap_bytes")
                        / (double) now.share(HeapShare.OPEN_INDEXES));
        if (least(full) > least(fullest)) {
            fullest = full;
        }
        peak("server", server.peakOfServer());
        peak("workers", server.peakOfWorkers());
        peak("direct buffers", (long) now.sum("jvm_buffer_memory_used_bytes", "direct"));
        return full;
    }

    private void peak(String name, long octets) {
        peaks.merge(name, octets >> 20, Math::max);
    }

    private void assertServesAndHasAllMail(SmallMachine server) throws IOException {
        deliver(server, letter("last", 20));
        try (ImapClient client = server.selecting(RECIPIENT)) {
            List<String> stored =
                    client.command("FETCH 1:* BODY.PEEK[]").orThrow().untagged().stream()
                            .map(it -> new String(it.literal(), US_ASCII))
                            .map(it -> it.substring(it.indexOf("Subject: ")))
                            .toList();
            assertTrue(stored.equals(List.copyOf(acknowledged)), "the delivered mail differs");
        }
        for (String user : USERS) {
            try (ImapClient client = server.selecting(user)) {
                Response found = client.command("SEARCH RETURN (COUNT) BODY harbour").orThrow();
                String count = found.untagged().getFirst().text();
                assertEquals("" + ROUNDS, count.substring(count.lastIndexOf(' ') + 1), count);
            }
        }
    }

    /** On a busy machine, the index can take longer than one search waits. */
    private static void searchIndex(ImapClient client) {
        for (int attempt = 0; !client.command("SEARCH FUZZY BODY harbour").isOk(); attempt++) {
            assertTrue(attempt < 10, "the index does not answer");
        }
    }

    private static Response sort(ImapClient client, int count) {
        return client.command("SORT RETURN (COUNT) (SUBJECT FROM TO) UTF-8 1:" + count);
    }

    private static long connections(Metrics metrics) {
        return metrics.share(HeapShare.IMAP_CONNECTIONS) / FrontendLimits.CONNECTION_OCTETS;
    }

    private static long beforeLogin(Metrics metrics) {
        return metrics.share(HeapShare.CONNECTIONS_BEFORE_LOGIN)
                / FrontendLimits.BEFORE_LOGIN_OCTETS;
    }

    private static double least(Map<String, Double> fullness) {
        return Collections.min(fullness.values());
    }

    private static String letter(String name, int words) {
        String others = String.join(",\r\n ", names("friend@example.org", 20));
        return "Subject: %s %s\r\nFrom: %s@example.org\r\nCc: %s\r\n\r\nharbour\r\n%s\r\n"
                .formatted(
                        name, "and so on ".repeat(8), name, others, words(name.hashCode(), words));
    }

    /** Different words, which is the most that an index can get from a text of that size. */
    private static String words(int seed, int count) {
        return new SplittableRandom(seed)
                .ints(count, 0, Integer.MAX_VALUE)
                .mapToObj(it -> Integer.toString(it, 36) + (it % 8 == 0 ? "\r\n" : " "))
                .collect(Collectors.joining());
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(it -> prefix + it).toList();
    }
}
