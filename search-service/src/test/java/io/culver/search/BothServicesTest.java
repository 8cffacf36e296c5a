package io.culver.search;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.codec.StoredIndexCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.Cause;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.SearchCriteria;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.culver.proto.mailbox.v1.SearchResponse;
import io.culver.proto.routing.Nodes;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.search.copy.CopySettings;
import io.culver.search.extract.SampleDocuments;
import io.culver.search.grpc.GrpcCopyStore;
import io.culver.search.index.IndexSettings;
import io.culver.search.limits.SearchLimits;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SEARCH through the mailbox service and the search service, over gRPC within the process. */
class BothServicesTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final LoginName LOGIN = new LoginName("anne");
    private static final String MAILBOX = "Mail";
    private static final int PIECE = 100_000;
    private static final CopySettings COPIES =
            new CopySettings(true, 1_000_000, Duration.ofHours(1), DataSize.ofMebibytes(1 << 10));

    @TempDir private Path folder;
    private final String mailboxName = UUID.randomUUID().toString();
    private final String searchName = UUID.randomUUID().toString();
    private final ManagedChannel toMailbox = InProcessChannelBuilder.forName(mailboxName).build();
    private final ManagedChannel toSearch = InProcessChannelBuilder.forName(searchName).build();
    private final Store store = MemoryStore.open();
    private MailboxService mailbox;
    private Server mailboxServer;
    private SearchService search;
    private Server searchServer;
    private SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private Path indexes;
    private long mailboxId;
    private long lastChange;

    @BeforeEach
    void start() throws IOException {
        mailbox = PlainMailboxService.on(store, toSearch);
        indexes = folder.resolve("indexes");
        mailboxServer = serve(mailboxName, mailbox.threads(), mailbox.services());
        startSearch(withCopies());
        store.accountLog().create(ANNE, Head.EMPTY);
        store.accounts()
                .directory()
                .add(new DirectoryEntry(LOGIN, ANNE, new PasswordHash("$none$")));
        createMailbox();
    }

    private SearchConfig withCopies() {
        return SearchConfig.of(indexes).withCopies(COPIES);
    }

    private void startSearch(SearchConfig config) throws IOException {
        meters = new SimpleMeterRegistry();
        search = startSearch(config, meters);
        searchServer = serve(searchName, mailbox.threads(), List.of(search.definition()));
    }

    private SearchService startSearch(SearchConfig config, MeterRegistry meters) {
        return SearchService.start(
                config, Nodes.one(toMailbox), Clock.systemUTC(), new SecureRandom(), meters);
    }

    private void stopSearch() throws InterruptedException {
        searchServer.shutdownNow().awaitTermination();
        search.close();
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopSearch();
        mailboxServer.shutdownNow().awaitTermination();
        mailbox.close();
        toMailbox.shutdownNow();
        toSearch.shutdownNow();
    }

    @Test
    void readsOneChunkOfACopy() throws IOException {
        var copies = new GrpcCopyStore(Nodes.one(toMailbox));
        byte[] file = new byte[SearchLimits.COPY_CHUNK + 3];
        file[SearchLimits.COPY_CHUNK] = 7;
        var size = new DataSize(file.length);
        var blob =
                copies.plan(ANNE, Optional.empty(), List.of(size)).orElseThrow().blobs().getFirst();
        copies.write(ANNE, blob, 0, Octets.wrap(file));
        assertEquals(
                Octets.wrap(new byte[] {7, 0, 0}),
                copies.readChunk(ANNE, blob, size, SearchLimits.COPY_CHUNK));
        var refusal =
                assertThrows(MailException.class, () -> copies.readChunk(ANNE, blob, size, 1));
        assertEquals(MailError.INVALID, refusal.error());
    }

    /** Rule J10. */
    @Test
    void anAppendIsFoundByTheNextSearch() throws Exception {
        for (int i = 1; i <= 20; i++) {
            append("Subject: =?utf-8?q?Gr=C3=BC=C3=9Fe_" + i + "x?=\r\n\r\nnumber " + i + "y");
            assertFound(new SearchCriteria.Header("subject", "ÜSSE " + i + "X"), i);
            assertFound(new SearchCriteria.Body("number " + i + "Y"), i);
        }
    }

    @Test
    void findsWhatTheReaderSeesWithAndWithoutTheIndex() throws Exception {
        append(
                "Subject: =?utf-7?q?Fr+APY-sche?=\r\n\r\n",
                "Content-Type: text/html\r\n\r\nVer&shy;trag &Kappa;&alpha;&lambda;&#x200B;&eta;",
                "Content-Type: text/plain; format=flowed; delsp=yes\r\n\r\n> 会 \r\n> 議\r\n");
        awaitIndex();
        assertFindsWhatTheReaderSees();
        assertFound(new SearchCriteria.Casemap(new SearchCriteria.Body("vert\u200Drag")), 2);
        searchServer.shutdownNow().awaitTermination();
        assertFindsWhatTheReaderSees();
    }

    private void assertFindsWhatTheReaderSees() {
        assertFound(new SearchCriteria.Header("Subject", "frö\u00ADsche"), 1);
        assertFound(new SearchCriteria.Body("vertrag καλη"), 2);
        assertFound(new SearchCriteria.Text("会議"), 3);
    }

    @Test
    void searchesAFrozenAccountWithADamagedMessageWithAndWithoutTheIndex() throws Exception {
        searchServer.shutdownNow().awaitTermination();
        append("Subject: tea\r\n\r\ngreen", "Subject: tea\r\n\r\ngreen");
        StoredMeta first =
                store.messages()
                        .get(ANNE, List.of(new EmailId(1)))
                        .found()
                        .values()
                        .iterator()
                        .next();
        store.blobs().putUnencrypted(first.blob().id(), 0, Octets.wrap(new byte[20]));
        AccountLog.freeze(store.accountLog(), ANNE);
        assertFound(new SearchCriteria.Body("green"), 2);
        assertFound(new SearchCriteria.Text("tea"), 1, 2);

        searchServer = serve(searchName, mailbox.threads(), List.of(search.definition()));
        awaitReconnection();
        awaitIndex();

        assertFound(new SearchCriteria.Fuzzy(new SearchCriteria.Body("green")), 2);
        assertFound(new SearchCriteria.Text("tea"), 1, 2);
    }

    /** Rule J11. */
    @Test
    void combinesTextWithFlagsAndNegation() throws Exception {
        append(Flags.of(Flag.SEEN), "Subject: tea\r\n\r\ngreen");
        append(Flags.NONE, "Subject: tea\r\n\r\nblack");
        append(Flags.NONE, "Subject: coffee\r\n\r\nblack");
        var tea = new SearchCriteria.Header("Subject", "tea");
        var black = new SearchCriteria.Text("black");
        var seen = new SearchCriteria.HasFlag(Flag.SEEN);
        assertFound(new SearchCriteria.And(List.of(tea, new SearchCriteria.Not(seen))), 2);
        assertFound(new SearchCriteria.Or(seen, black), 1, 2, 3);
        assertFound(new SearchCriteria.Not(new SearchCriteria.And(List.of(tea, black))), 1, 3);
    }

    @Test
    void findsTextBesideALargeAttachment() throws Exception {
        byte[] attachment = new byte[700_000];
        Arrays.fill(attachment, (byte) 'z');
        append(
                """
                Subject: report
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: application/pdf; name="figures.pdf"
                Content-Transfer-Encoding: base64

                %s
                --b
                Content-Type: text/html; charset=iso-8859-1
                Content-Transfer-Encoding: base64

                %s
                --b--
                """
                        .formatted(
                                Base64.getMimeEncoder().encodeToString(attachment),
                                Base64.getEncoder()
                                        .encodeToString(
                                                "<p>sch&ouml;ne Gr\u00fcße</p>"
                                                        .getBytes(StandardCharsets.ISO_8859_1))));
        assertFound(new SearchCriteria.Body("SCHÖNE GRÜSSE"), 1);
        assertFound(new SearchCriteria.Body("figures"), 1);
        assertFound(new SearchCriteria.Text("application pdf"), 1);
    }

    /** The text of attached documents is compared as the index compares it. RFC 5255 §4.2 */
    @Test
    void comparesMessagesByCasemap() throws Exception {
        append("Subject: one\r\n\r\nStraße", "Subject: Straße\r\n\r\nSTRASSE");
        append(withDocument("Straße", "Harbour"), withDocument("see", "Old Strasse"));
        awaitIndex();
        var street = new SearchCriteria.Body("strasse");
        assertFound(street, 1, 2, 3, 4);
        assertFound(new SearchCriteria.Casemap(street), 2, 4);
        assertFound(new SearchCriteria.Casemap(new SearchCriteria.Header("Subject", "STRAßE")), 2);
        assertFound(new SearchCriteria.Casemap(new SearchCriteria.Text("")), 1, 2, 3, 4);
    }

    private static String withDocument(String text, String document) throws IOException {
        byte[] pdf = SampleDocuments.pdf(document);
        var mail = new MailWithAttachments("two", text).attach("application/pdf", "a.pdf", pdf);
        return new String(mail.octets(), StandardCharsets.UTF_8);
    }

    @Test
    void catchesUpAfterAnOutage() throws Exception {
        append("Subject: before\r\n\r\n");
        assertFound(new SearchCriteria.Header("Subject", "before"), 1);
        stopSearch();
        for (int call = 0; call < 5; call++) {
            String[] missed = new String[100];
            for (int i = 0; i < missed.length; i++) {
                int number = call * missed.length + i;
                missed[i] = "Subject: missed number" + number + "\r\n\r\ntext " + number;
            }
            append(missed);
        }
        startSearch(withCopies());
        awaitReconnection();
        assertFound(new SearchCriteria.Header("Subject", "number499"), 1 + 500);
        assertFound(new SearchCriteria.Body("text 77"), 1 + 78);
    }

    @Test
    void lazyIndexingWaitsForTheFirstSearch() throws Exception {
        stopSearch();
        startSearch(SearchConfig.of(indexes).withIndexing(IndexSettings.OPEN_MAX, false));
        awaitReconnection();
        append("Subject: hello\r\n\r\nin a body");
        awaitEagerNode();
        assertEquals(0, count("search_indexed_messages_total"));
        assertFound(new SearchCriteria.Body("in a body"), 1);
        awaitIndex();
        assertEquals(1, count("search_indexed_messages_total"));
    }

    /** Waits until another node, which is notified after ours, has indexed the mail. */
    private void awaitEagerNode() throws Exception {
        String name = UUID.randomUUID().toString();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        var counted = new SimpleMeterRegistry();
        try (var eager = startSearch(SearchConfig.of(folder.resolve("eager")), counted)) {
            Server server = serve(name, mailbox.threads(), List.of(eager.definition()));
            var grown = AdvanceRequest.newBuilder().setAccountId(IdCodec.encode(ANNE)).build();
            SearchGrpc.newBlockingStub(channel).withDeadlineAfter(LONG).advance(grown);
            eventually(() ->
                    counted.get("search_indexed_messages_total").functionCounter().count() == 1);
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    @Test
    void aNodeThatTakesOverDownloadsTheIndex() throws Exception {
        append("Subject: hello\r\n\r\nin a body");
        awaitIndex();
        stopSearch();
        indexes = folder.resolve("another");
        startSearch(withCopies());
        awaitReconnection();
        awaitIndex();
        assertFound(new SearchCriteria.Body("in a body"), 1);
        assertEquals(1, count("search_copies_fetched_total"));
        assertEquals(0, count("search_indexed_messages_total"));
        append("Subject: hello\r\n\r\nin a body of mine");
        assertFound(new SearchCriteria.Body("in a body"), 1, 2);
    }

    @Test
    void aDamagedCopyIsReplaced() throws Exception {
        append("Subject: hello\r\n\r\nin a body");
        awaitIndex();
        stopSearch();
        IndexManifest manifest = store.indexManifests().find(ANNE).orElseThrow();
        BlobId blob = StoredIndexCodec.decode(manifest.octets(), ANNE).blobs().getFirst().id();
        byte[] chunk = store.blobs().getUnencrypted(blob, 0).toArray();
        chunk[chunk.length - 1] ^= 1;
        store.blobs().putUnencrypted(blob, 0, Octets.wrap(chunk));
        indexes = folder.resolve("another");
        startSearch(withCopies());
        awaitReconnection();
        awaitIndex();
        assertFound(new SearchCriteria.Body("in a body"), 1);
        assertEquals(1, count("search_copies_discarded_total"));
        assertEquals(1, count("search_indexed_messages_total"));
    }

    private int count(String meter) {
        return (int) meters.get(meter).functionCounter().count();
    }

    @Test
    void deletesTheIndexOfADeletedAccount() throws Exception {
        append("Subject: hello\r\n\r\n");
        awaitIndex();
        Path index = indexes.resolve(ANNE.toString());
        assertTrue(Files.exists(index));
        stopSearch();
        assertTrue(store.indexManifests().find(ANNE).isPresent());
        AccountLog.close(store.accountLog(), ANNE);
        assertTrue(store.accounts().directory().delete(LOGIN, Instant.EPOCH));
        startSearch(withCopies());
        eventually(() -> !Files.exists(index));
        assertEquals(Optional.empty(), store.indexManifests().find(ANNE));
    }

    /** Waits until the mailbox service, which noticed the outage, has reconnected. */
    private void awaitReconnection() throws InterruptedException {
        toSearch.resetConnectBackoff();
        for (var state = toSearch.getState(true);
                state != ConnectivityState.READY;
                state = toSearch.getState(true)) {
            var changed = new CountDownLatch(1);
            toSearch.notifyWhenStateChanged(state, changed::countDown);
            assertTrue(changed.await(LONG.toSeconds(), TimeUnit.SECONDS), "never reconnected");
        }
    }

    /**
     * Waits until the index contains all mail. The mailbox service waits for a slow index only
     * briefly, then scans the mail itself. Only a fuzzy key cannot be answered from recent
     * messages.
     */
    private void awaitIndex() {
        var fuzzy = new SearchCriteria.Fuzzy(new SearchCriteria.Body("any"));
        var request =
                QueryRequest.newBuilder()
                        .setAccountId(IdCodec.encode(ANNE))
                        .setMinSeq(lastChange)
                        .addCriteria(CriteriaCodec.encode(fuzzy))
                        .build();
        SearchGrpc.newBlockingStub(toSearch).withDeadlineAfter(LONG).query(request);
    }

    private void assertFound(SearchCriteria criteria, long... uids) {
        var request =
                SearchRequest.newBuilder()
                        .setAccountId(IdCodec.encode(ANNE))
                        .setMailboxId(mailboxId)
                        .setCriteria(CriteriaCodec.encode(criteria))
                        .build();
        var response = search(request);
        var expected = UidSet.builder();
        Arrays.stream(uids).mapToObj(Uid::new).forEach(expected::add);
        assertEquals(expected.build(), UidSetCodec.decode(response.getUids()));
    }

    /** Waits for the index, as front ends do. */
    private SearchResponse search(SearchRequest request) {
        var mailbox = MessagesGrpc.newBlockingStub(toMailbox).withDeadlineAfter(LONG);
        while (true) {
            try {
                return mailbox.search(request);
            } catch (StatusRuntimeException failure) {
                if (GrpcErrors.refusal(failure).stream()
                        .noneMatch(it -> it.has(Cause.INDEX_NOT_READY))) {
                    throw failure;
                }
            }
        }
    }

    private void append(String... messages) throws Exception {
        append(Flags.NONE, messages);
    }

    private void append(Flags flags, String... messages) throws Exception {
        var call = MessagesGrpc.newBlockingV2Stub(toMailbox).withDeadlineAfter(LONG).append();
        for (String message : messages) {
            byte[] octets = message.getBytes(StandardCharsets.UTF_8);
            var start =
                    AppendRequest.Start.newBuilder()
                            .setAccountId(IdCodec.encode(ANNE))
                            .setOpId(newOp())
                            .setMailbox(MAILBOX)
                            .setFlags(FlagCodec.encode(flags))
                            .setOctets(octets.length);
            var _ = call.write(AppendRequest.newBuilder().setStart(start).build());
            for (int at = 0; at < octets.length; at += PIECE) {
                var piece = ByteString.copyFrom(octets, at, Math.min(PIECE, octets.length - at));
                var _ = call.write(AppendRequest.newBuilder().setOctets(piece).build());
            }
        }
        call.halfClose();
        AppendResponse response = call.read(LONG.toSeconds(), TimeUnit.SECONDS);
        if (response == null) {
            throw new AssertionError("no answer to append");
        }
        mailboxId = response.getMailboxId();
        lastChange = response.getModSeq();
    }

    private void createMailbox() {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(IdCodec.encode(ANNE))
                        .setOpId(newOp())
                        .setName(MAILBOX)
                        .build();
        MailboxesGrpc.newBlockingStub(toMailbox).withDeadlineAfter(LONG).create(request);
    }

    private static ByteString newOp() {
        return IdCodec.encode(new OpId(UUID.randomUUID()));
    }

    private static Server serve(
            String name, Executor threads, List<ServerServiceDefinition> services)
            throws IOException {
        return InProcessServerBuilder.forName(name)
                .executor(threads)
                .addServices(services)
                .build()
                .start();
    }
}
