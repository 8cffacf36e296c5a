package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MessageMeta;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.RowCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailStateRequest;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.MoveRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.culver.proto.mailbox.v1.SinceRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.model.v1.ModelProto;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.SharedCassandra;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * The Cassandra statements that commands need. A change of many messages is one conditional write:
 * the number of statements does not depend on the number of messages.
 */
class CassandraStatementsIT {
    private static final int MESSAGES = 10_000;
    private static final int SEARCHES = 200;
    private static final ModelProto.UidSet ALL =
            UidSetCodec.encode(UidSet.of(new Uid(1), new Uid(Uid.MAX)));

    /** For a batch, which writes the head and the entry, traces contain only the keyspace. */
    private static final String COMMIT = "statements";

    /** A batch, too: a meta and its sort keys. */
    private static final String METADATA = "statements";

    private static final CassandraConfig CONFIG = SharedCassandra.config("statements");

    private static final Statements STATEMENTS = new Statements();
    private static Store store;
    private static RunningService running;

    @BeforeAll
    static void open() throws Exception {
        store = CassandraStore.open(CONFIG, STATEMENTS.telemetry(), new SimpleMeterRegistry());
        running = new RunningService(store);
    }

    @AfterAll
    static void close() {
        running.close();
        store.close();
    }

    @Test
    void storeCopyMoveAndExpungeOfManyAreOneStatementEach() throws Throwable {
        long inbox = fill();
        long archive = idOf("Archive");
        long trash = idOf("Trash");
        assertEquals(List.of(COMMIT), STATEMENTS.of(() -> assertMany(store(inbox, Flag.SEEN))));
        assertEquals(List.of(COMMIT), STATEMENTS.of(() -> assertMany(copy(inbox, "Archive"))));
        assertEquals(List.of(COMMIT), STATEMENTS.of(() -> assertMany(move(archive, "Trash"))));
        assertEquals(List.of(COMMIT), STATEMENTS.of(() -> assertMany(store(trash, Flag.DELETED))));
        assertEquals(List.of(COMMIT), STATEMENTS.of(() -> assertMany(expunge(trash))));
    }

    /** Fills the mailbox by copying, which is cheap. */
    private static long fill() throws Exception {
        running.append("INBOX", RunningService.mail("one"));
        long inbox = idOf("INBOX");
        for (long there = 1; there < MESSAGES; there *= 2) {
            assertEquals(there, copy(inbox, "INBOX").size());
        }
        return inbox;
    }

    private static void assertMany(UidSet changed) {
        assertTrue(changed.size() >= MESSAGES, changed::toString);
    }

    /** A small message is one row. Otherwise octets and metadata are written in parallel. */
    @Test
    void appendWritesTheMessageAndTheEntry() throws Throwable {
        assertEquals(
                List.of(METADATA, COMMIT),
                STATEMENTS.of(() -> {
                    running.append("Drafts", RunningService.mail("two"));
                }));
        assertEquals(
                List.of("INSERT statements.blob_chunk", METADATA, COMMIT),
                STATEMENTS.of(() -> {
                    running.append("Drafts", RunningService.mail("x".repeat(20_000)));
                }));
    }

    @Test
    void aReplyAlsoReadsAndWritesItsThread() throws Throwable {
        running.append("Drafts", RunningService.mail("first"));
        assertEquals(
                List.of(
                        "INSERT statements.thread_link",
                        "SELECT statements.thread_link",
                        METADATA,
                        COMMIT),
                STATEMENTS.of(() -> {
                    running.append(
                            "Drafts",
                            "Message-ID: <b@x>\r\nReferences: <a@x>\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
                }));
    }

    @Test
    void jmapReadsAStateAndCommitsSeveralEntriesByOneStatementEach() throws Throwable {
        var emails = EmailsGrpc.newBlockingStub(running.mailboxes().getChannel());
        var _ = idOf("INBOX");
        assertEquals(
                List.of("SELECT statements.account_log"),
                STATEMENTS.of(() -> {
                    emails.state(
                            EmailStateRequest.newBuilder().setAccountId(running.account).build());
                }));
        assertEquals(
                List.of(COMMIT),
                STATEMENTS.of(() ->
                        assertTrue(
                                emails.editMailboxes(
                                                EditMailboxesRequest.newBuilder()
                                                        .setAccountId(running.account)
                                                        .setOpId(RunningService.newOp())
                                                        .addEdits(
                                                                EditMailboxesRequest.Edit
                                                                        .newBuilder()
                                                                        .setKind("CREATE")
                                                                        .setName("new")
                                                                        .setSortOrder(1)
                                                                        .setIsSubscribed(true))
                                                        .build())
                                        .getHasEffect())));
    }

    /** One statement returns the metadata of many messages, and one their octets. */
    @Test
    void downloadsReadManyMessagesAtOnce() throws Throwable {
        byte[][] mails = new byte[50][];
        Arrays.fill(mails, RunningService.mail("small"));
        running.append("Sent", mails);
        var rows =
                FetchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(idOf("Sent"))
                        .setUids(ALL);
        List<ContentRange> ranges =
                RowCodec.decode(running.messages().fetch(rows.build()).next().getRows()).stream()
                        .map(it -> new ContentRange(it.email(), new Span(0, it.size().octets())))
                        .toList();
        assertEquals(mails.length, ranges.size());
        List<String> selects = selects(ranges, mails[0].length);
        assertEquals(
                List.of("SELECT statements.message_meta"), selects.stream().distinct().toList());
        assertTrue(selects.size() <= 4, selects::toString); // they may be in two partitions

        // The search service does not know the sizes.
        List<ContentRange> whole =
                ranges.stream()
                        .map(it -> new ContentRange(it.email(), new Span(0, Long.MAX_VALUE)))
                        .toList();
        assertEquals(
                List.of("SELECT statements.message_meta"),
                selects(whole, mails[0].length).stream().distinct().toList());
    }

    /**
     * The statements of a node that has nothing in memory and reads messages of this size. It reads
     * them again without any, as for the user's next device.
     */
    private static List<String> selects(List<ContentRange> ranges, int size) throws Throwable {
        var statements = new Statements();
        var meters = new SimpleMeterRegistry();
        try (Store other = CassandraStore.open(CONFIG, statements.telemetry(), meters);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var contents = new ReadContents(other, threads, new DamagedContents(meters));
            AccountId account = IdCodec.accountId(running.account);
            Executable read =
                    () ->
                            contents.read(
                                    account,
                                    ranges,
                                    (_, piece, _) -> assertEquals(size, piece.size()));
            List<String> first = statements.of(read);
            assertEquals(List.of(), statements.of(read));
            return first;
        }
    }

    /** All devices of a user request new mail at once, and so does the search service. */
    @Test
    void newMailIsReadFromMemory() throws Throwable {
        var before = running.open("Junk");
        var appended = running.append("Junk", RunningService.mail("three"));
        var changes =
                SinceRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(before.getStatus().getMailboxId())
                        .setSince(before.getAt())
                        .setAtLeast(appended.getModSeq());
        var row =
                FetchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(before.getStatus().getMailboxId())
                        .setUids(ALL);
        assertEquals(
                List.of(),
                STATEMENTS.of(() -> {
                    var delta = running.changes().since(changes.build()).getDelta();
                    assertEquals(appended.getModSeq(), delta.getChanged().getUpTo());
                    var rows = running.messages().fetch(row.build()).next().getRows();
                    long email = RowCodec.decode(rows).getFirst().email().value();
                    assertEquals("three", subject(email));
                    assertEquals(RunningService.mail("three").length, read(email).size());
                }));
    }

    @Test
    void messagesOfOneAppendAreReadFromMemory() throws Throwable {
        running.append("Drafts", RunningService.mail("four"), RunningService.mail("five"));
        var all =
                FetchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(idOf("Drafts"))
                        .setUids(ALL);
        long email =
                RowCodec.decode(running.messages().fetch(all.build()).next().getRows())
                        .getLast()
                        .email()
                        .value();
        assertEquals(
                List.of(),
                STATEMENTS.of(() -> {
                    assertEquals("five", subject(email));
                    assertEquals(RunningService.mail("five").length, read(email).size());
                }));
    }

    private static String subject(long email) {
        var request = DescribeRequest.newBuilder().setAccountId(running.account).addEmailIds(email);
        DescribeResponse answer = running.messages().describe(request.build()).next();
        MessageMeta meta = MetaCodec.decode(answer.getDescriptions(0).getMeta());
        return meta.envelope().subject().orElseThrow().octets();
    }

    private static ByteString read(long email) {
        var all = ModelProto.Span.newBuilder().setLength(Long.MAX_VALUE);
        var request =
                ReadRequest.newBuilder()
                        .setAccountId(running.account)
                        .addStretches(
                                ReadRequest.Stretch.newBuilder().setEmailId(email).setSpan(all));
        return running.messages().read(request.build()).next().getPieces(0).getOctets();
    }

    @Test
    void readsOfTheHeadAreShared() throws Throwable {
        SearchRequest request =
                SearchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(idOf("Sent"))
                        .setCriteria(CriteriaCodec.encode(new SearchCriteria.All()))
                        .build();
        List<String> statements =
                STATEMENTS.of(() -> {
                    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                        for (int i = 0; i < SEARCHES; i++) {
                            var _ = threads.submit(() -> running.messages().search(request));
                        }
                    }
                });
        assertEquals(
                List.of("SELECT statements.account_log"), statements.stream().distinct().toList());
        assertTrue(statements.size() < SEARCHES, statements::toString);
    }

    private static long idOf(String mailbox) {
        return running.open(mailbox).getStatus().getMailboxId();
    }

    private static UidSet store(long mailbox, Flag flag) {
        var request =
                StoreRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setMailboxId(mailbox)
                        .setUids(ALL)
                        .setChange(FlagCodec.encode(new FlagChange.Add(Flags.of(flag))));
        return UidSetCodec.decode(running.messages().store(request.build()).getChanged());
    }

    private static UidSet copy(long mailbox, String target) {
        var request =
                CopyRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setMailboxId(mailbox)
                        .setUids(ALL)
                        .setTarget(target);
        return UidSetCodec.decode(running.messages().copy(request.build()).getTargetUids());
    }

    private static UidSet move(long mailbox, String target) {
        var request =
                MoveRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setMailboxId(mailbox)
                        .setUids(ALL)
                        .setTarget(target);
        return UidSetCodec.decode(running.messages().move(request.build()).getTargetUids());
    }

    private static UidSet expunge(long mailbox) {
        var request =
                ExpungeRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setMailboxId(mailbox)
                        .setUids(ALL);
        return UidSetCodec.decode(running.messages().expunge(request.build()).getExpunged());
    }
}
