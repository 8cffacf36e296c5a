package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.ConfirmEvents;
import io.culver.node.feature.webhook.Event;
import io.culver.node.feature.webhook.FollowEvents;
import io.culver.node.feature.webhook.ReceiverAddress;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.node.feature.webhook.ShowReceiver;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.past.StoredKeyspace;
import io.culver.storage.codec.ChecksummedFrame;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.WebhookServer;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mailbox nodes are killed while events wait. Each message must be reported, in their order. */
@Proof
class EventsIT {
    private static final int APPENDED_AT_ONCE = 100;
    private static final int RECORDED = 400;
    private static final String UPGRADED = "upgraded_events";
    private static final Pattern CALLED_ROW =
            Pattern.compile("(?<=\"receiver\", \"name\": \"called\", \"value\": \"0x)\\p{XDigit}+");
    private static final String SETTING = "http: {private-targets: 127.0.0.1}";

    @TempDir private Path folder;
    private final int port = CulverProcess.freePort();

    /** The subjects, without those of events that came again. */
    private final List<String> subjects = new ArrayList<>();

    private final Set<String> ids = new HashSet<>();
    private final WebhookServer receiver =
            new WebhookServer(
                    (call, _) -> take(RecordJson.readResult(Body.class, call.body()).data()));

    /** What the test reads of a call. */
    public record Body(List<Event> data) {}

    private synchronized int take(List<Event> events) {
        events.stream()
                .filter(it -> ids.add(it.id()))
                .forEach(it ->
                        subjects.add(it.message().orElseThrow().subject().orElseThrow().value()));
        return 204;
    }

    private synchronized int count() {
        return subjects.size();
    }

    @AfterEach
    void stop() {
        receiver.close();
    }

    @Test
    void aServerThatIsKilledSendsTheRestAfterItsStart() throws Exception {
        int inARound = 5_000;
        for (int round = 0; round < 3; round++) {
            try (CulverProcess culver = start()) {
                if (round == 0) {
                    add(
                            folder.resolve("data"),
                            "called",
                            Optional.of(new ReceiverAddress(receiver.address().toString())));
                }
                if (round < 2) {
                    append(round * inARound, inARound);
                    culver.kill(); // at once: the receiver is away, or has just been called
                    receiver.start();
                } else {
                    await(2 * inARound);
                }
            }
        }
        check(2 * inARound);
    }

    @Test
    void anotherNodeSendsTheEventsOfOneThatIsKilledAndAnyNodeStreamsThem() throws Exception {
        int count = 1_000;
        List<Integer> ports = List.of(CulverProcess.freePort(), CulverProcess.freePort());
        try (var cluster = new Cluster(folder, CassandraNode.shared(), "events")) {
            cluster.certify();
            cluster.route(ports);
            cluster.configure(SETTING);
            List<CulverProcess> nodes =
                    List.of(
                            cluster.startMailbox(ports.getFirst()),
                            cluster.startMailbox(ports.getLast()));
            cluster.startFrontend(ports.getFirst(), port);
            List<Path> data =
                    ports.stream().map(it -> Cluster.data(folder, "mailbox", it, 0)).toList();
            add(
                    data.getFirst(),
                    "called",
                    Optional.of(new ReceiverAddress(receiver.address().toString())));
            add(data.getLast(), "fetching", Optional.empty());

            append(0, count);
            Predicate<CulverProcess> sends =
                    it -> it.output().contains("Receiver does not get its events");
            eventually(() -> nodes.stream().anyMatch(sends));
            int killed = sends.test(nodes.getFirst()) ? 0 : 1;
            nodes.get(killed).kill();
            receiver.start();

            await(count);
            check(count);
            fetch(data.get(1 - killed), count);
        }
    }

    /**
     * Version 0.3 has added both receivers, and has left events for them in a recorded store. One
     * receiver returns between the starts of two nodes; the other reads at the end.
     */
    @Test
    @Timeout(900)
    void eventsThatWaitSurviveAnUpgrade() throws Exception {
        Path archive = EarlierVersion.THIRD.recorded("events.cql.gz");
        try (var keyspace = new StoredKeyspace(CassandraNode.shared())) {
            if (EarlierVersion.THIRD.isRewritten()) {
                leaveEvents(Files.createDirectory(folder.resolve("earlier")));
                keyspace.save(UPGRADED, archive);
            } else {
                keyspace.load(
                        archive, it -> CALLED_ROW.matcher(it).replaceFirst(this::readdressed));
            }
        }
        List<Integer> ports = List.of(CulverProcess.freePort(), CulverProcess.freePort());
        try (var cluster = upgradedCluster(folder, ports)) {
            cluster.startMailbox(ports.getFirst());
            cluster.startFrontend(ports.getFirst(), port);
            append(RECORDED, APPENDED_AT_ONCE);
            receiver.start();
            cluster.startMailbox(ports.getLast());
            append(RECORDED + APPENDED_AT_ONCE, APPENDED_AT_ONCE);

            int count = RECORDED + 2 * APPENDED_AT_ONCE;
            await(count);
            check(count);
            fetch(Cluster.data(folder, "mailbox", ports.getFirst(), 0), count);
        }
    }

    private static Cluster upgradedCluster(Path folder, List<Integer> ports) throws IOException {
        var cluster = new Cluster(folder, CassandraNode.shared(), UPGRADED);
        cluster.route(ports);
        cluster.configure(SETTING + "\n  mailbox.retention: 36500d");
        return cluster;
    }

    private void leaveEvents(Path scratch) throws IOException, InterruptedException {
        Path earlier = EarlierVersion.THIRD.checkout();
        int mailboxPort = CulverProcess.freePort();
        try (var cluster = upgradedCluster(scratch, List.of(mailboxPort))) {
            cluster.use(arguments -> CulverProcess.startIn(earlier, arguments));
            CulverProcess node = cluster.startMailbox(mailboxPort);
            CulverProcess frontend = cluster.startFrontend(mailboxPort, port);
            Path data = Cluster.data(scratch, "mailbox", mailboxPort, 0);
            add(data, "called", Optional.of(new ReceiverAddress(receiver.address().toString())));
            add(data, "fetching", Optional.empty());
            append(0, RECORDED);
            node.kill();
            frontend.kill();
        }
    }

    /** Gives the recorded receiver this test's port, and a new checksum. Both have five digits. */
    private String readdressed(MatchResult row) {
        ByteBuffer message =
                ChecksummedFrame.open(ByteBuffer.wrap(HexFormat.of().parseHex(row.group())));
        String changed =
                ByteString.copyFrom(message)
                        .toString(ISO_8859_1)
                        .replaceFirst(
                                "http://127.0.0.1:\\d{5}/events", receiver.address().toString());
        return HexFormat.of()
                .formatHex(
                        ChecksummedFrame.seal(ByteString.copyFrom(changed, ISO_8859_1)).toArray());
    }

    private void fetch(Path data, int count) {
        var name = new ReceiverName("fetching");
        List<Long> uids = new ArrayList<>();
        try (AdministrationClient connection = AdministrationClient.open(data)) {
            var client = new OperationsClient(connection.channel());
            Consumer<FollowEvents.Batch> handler =
                    batch -> {
                        batch.events().forEach(it -> uids.add(it.message().orElseThrow().uid()));
                        client.run(
                                new ConfirmEvents(
                                        name, Optional.empty(), batch.receipt().stream().toList()));
                        if (uids.size() >= count) {
                            throw new CancellationException();
                        }
                    };
            assertThrows(
                    CancellationException.class,
                    () ->
                            client.follow(
                                    new FollowEvents(name, Optional.empty(), Optional.empty()),
                                    handler));
            assertEquals(0, client.run(new ShowReceiver(name, Optional.empty())).waitingAccounts());
        }
        assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), uids);
    }

    private CulverProcess start() throws IOException, InterruptedException {
        return CulverProcess.start(
                "serve",
                "--config="
                        + Files.writeString(
                                folder.resolve("culver.yml"),
                                "culver: {warm-up: false, " + SETTING + "}"),
                "--data=" + folder.resolve("data"),
                "--port=" + port,
                "--insecure-plaintext-login",
                "--account=" + CulverProcess.ACCOUNT,
                "--password=" + CulverProcess.PASSWORD);
    }

    private static void add(Path data, String name, Optional<ReceiverAddress> address) {
        try (AdministrationClient connection = AdministrationClient.open(data)) {
            new OperationsClient(connection.channel())
                    .run(
                            new AddReceiver(
                                    new ReceiverName(name), Optional.empty(), List.of(), address));
        }
    }

    private void append(int from, int count) {
        try (ImapClient client = CulverProcess.logIn(port)) {
            for (int first = from; first < from + count; first += APPENDED_AT_ONCE) {
                client.command(
                                IntStream.range(first, first + APPENDED_AT_ONCE)
                                        .mapToObj(it -> "Subject: " + it + "\r\n\r\nText\r\n")
                                        .map(it -> " {" + it.length() + "+}\r\n" + it)
                                        .collect(Collectors.joining("", "APPEND INBOX", "")))
                        .orThrow();
            }
        }
    }

    private void await(int count) {
        eventually(() -> count() >= count);
    }

    private synchronized void check(int count) {
        assertEquals(IntStream.range(0, count).mapToObj(Integer::toString).toList(), subjects);
    }
}
