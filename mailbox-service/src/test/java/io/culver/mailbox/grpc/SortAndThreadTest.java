package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.newOp;
import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.SearchCriteria;
import io.culver.model.SortCriterion;
import io.culver.model.SortKey;
import io.culver.model.SortOrder;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.SortCodec;
import io.culver.proto.ThreadCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.SortRequest;
import io.culver.proto.mailbox.v1.SortResponse;
import io.culver.proto.mailbox.v1.ThreadRequest;
import io.culver.proto.mailbox.v1.ThreadResponse;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sort and Thread: cached keys follow the changes of the mailbox. */
class SortAndThreadTest {
    private static final SearchCriteria ALL = new SearchCriteria.All();

    private final CountingStore store = new CountingStore();
    private RunningService running;
    private long inbox;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService(store.ports());
        inbox = running.open("INBOX").getStatus().getMailboxId();
    }

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void includesNewMessagesAndDropsExpungedOnes() throws Exception {
        running.append("INBOX", subject("b"), subject("a"));
        assertEquals(List.of(2L, 1L), sort(inbox, ALL));
        running.append("INBOX", subject("ab"));
        assertEquals(List.of(2L, 3L, 1L), sort(inbox, ALL));
        assertEquals(
                List.of(3L, 1L),
                sort(inbox, new SearchCriteria.Not(new SearchCriteria.InUids(uids(2, 2)))));
        running.append("INBOX", subject("aa"));
        assertEquals(List.of(2L, 4L, 3L, 1L), sort(inbox, ALL));
    }

    @Test
    void sortsCopiesInTheirMailbox() throws Exception {
        running.append("INBOX", subject("b"), subject("a"), subject("c"));
        running.append("INBOX", subject("0"));
        assertEquals(List.of(2L, 1L, 3L), sort(copy(1, 3), ALL));
    }

    @Test
    void readsNoMetadataOfMessagesWithStoredKeys() throws Exception {
        running.append("INBOX", subject("b"), subject("a"), subject("c"));
        int before = store.metaReads();
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL));
        assertEquals(before, store.metaReads());
    }

    /** The first search finds two messages, the second one other ones, too. */
    @Test
    void readsOnlyKeysOfFoundMessages() throws Exception {
        store.omitSortKeys();
        running.append("INBOX", subject("d"), subject("c"), subject("b"), subject("a"));
        int before = store.sortKeysRead();
        assertEquals(List.of(3L, 2L), sort(inbox, new SearchCriteria.InUids(uids(2, 3))));
        assertEquals(before + 2, store.sortKeysRead());
        assertEquals(List.of(4L, 3L, 2L, 1L), sort(inbox, ALL));
        assertEquals(before + 4, store.sortKeysRead());
        assertEquals(
                List.of(4L, 1L),
                sort(
                        inbox,
                        new SearchCriteria.InUids(
                                UidSet.builder().add(new Uid(1)).add(new Uid(4)).build())));
        assertEquals(before + 4, store.sortKeysRead());
    }

    /** Each order reads as much as it needs, whatever was sorted before. */
    @Test
    void sortsByAttributesDatesAndTexts() throws Exception {
        running.append(
                "INBOX",
                mail("Subject: b\r\nDate: 3 Jan 2024 10:00:00 +0000\r\n"),
                mail("Subject: a long one\r\nDate: 2 Jan 2024 10:00:00 +0000\r\n"),
                mail("Subject: c\r\n"));
        int before = store.sortKeysRead();
        assertEquals(List.of(3L, 1L, 2L), sort(inbox, ALL, SortKey.SIZE));
        assertEquals(before, store.sortKeysRead());
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL, SortKey.DATE));
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL, SortKey.DATE));
        assertEquals(before + 3, store.sortKeysRead());
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL, SortKey.SUBJECT));
        assertEquals(before + 6, store.sortKeysRead());
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL, SortKey.DATE, SortKey.SUBJECT));
        assertEquals(List.of(2L, 1L, 3L), sort(inbox, ALL, SortKey.DATE));
        assertEquals(before + 6, store.sortKeysRead());
    }

    /** Contents keep their keys in each mailbox, and on each node. */
    @Test
    void extractsMissingKeysOnce() throws Exception {
        running.append("INBOX", subject("b"), subject("a"));
        store.omitSortKeys();
        running.append("INBOX", subject("ab"), subject("0"));
        int before = store.metaReads();
        assertEquals(List.of(4L, 2L, 3L, 1L), sort(inbox, ALL));
        int after = store.metaReads();
        assertEquals(before + 1, after);
        assertEquals(List.of(4L, 2L, 3L, 1L), sort(copy(1, 4), ALL));
        assertEquals(after, store.metaReads());
    }

    /** Copies messages of INBOX to a new mailbox, whose id is returned. */
    private long copy(long first, long last) {
        running.messages()
                .copy(
                        CopyRequest.newBuilder()
                                .setAccountId(running.account)
                                .setOpId(newOp())
                                .setMailboxId(inbox)
                                .setUids(UidSetCodec.encode(uids(first, last)))
                                .setTarget("Archive")
                                .build());
        return running.open("Archive").getStatus().getMailboxId();
    }

    /** The header is too long to be stored in the metadata, so it is read separately. */
    @Test
    void findsReferencesInALongHeader() throws Exception {
        String padding = "X-Padding: " + "x".repeat(900) + "\r\n";
        running.append(
                "INBOX",
                mail("Message-ID: <a@x>\r\n"),
                mail(padding.repeat(100) + "References: <a@x>\r\nMessage-ID: <b@x>\r\n"));
        assertEquals(
                List.of(member(1, 1), member(2, 0)), thread(inbox, ThreadAlgorithm.REFERENCES));
    }

    @Test
    void returnsManyMessagesInOrderInSeveralResponses() throws Exception {
        byte[][] messages =
                IntStream.range(0, 1_000)
                        .mapToObj(i -> subject(Integer.toString(20_000 - i)))
                        .toArray(byte[][]::new);
        running.append("INBOX", messages);
        List<Long> sorted = sort(inbox, ALL);
        assertEquals(1_000, sorted.size());
        assertEquals(1_000L, sorted.getFirst());
        assertEquals(1L, sorted.getLast());
        assertEquals(1_000, thread(inbox, ThreadAlgorithm.ORDEREDSUBJECT).size());
    }

    @Test
    void returnsNothingForAnEmptyMailboxAndRefusesAMissingOne() {
        assertTrue(sort(inbox, ALL).isEmpty());
        assertTrue(thread(inbox, ThreadAlgorithm.REFERENCES).isEmpty());
        assertEquals(MailError.NO_SUCH_MAILBOX, refusal(() -> sort(999, ALL)));
    }

    /** The store answers only when all commands have reached it. */
    @Test
    void commandsOfManyAccountsWaitForTheStoreTogether() throws Exception {
        List<ByteString> accounts = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            accounts.add(accountWithAMessage("user" + i + "@example.org"));
        }
        var arrivals = new Phaser(accounts.size());
        store.beforeSortKeys(arrivals::arriveAndAwaitAdvance);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertEquals(
                    Collections.nCopies(accounts.size(), List.of(1L)),
                    Parallel.map(threads, accounts, it -> sort(it, inbox, ALL, SortKey.SUBJECT)));
        } finally {
            arrivals.forceTermination();
        }
    }

    private ByteString accountWithAMessage(String login) throws Exception {
        ByteString account = running.addAccount(login, "correct horse");
        byte[] mail = subject("a");
        var start = running.start("INBOX", mail.length, Flags.NONE).toBuilder();
        start.getStartBuilder().setAccountId(account);
        var call = running.beginAppend();
        RunningService.write(call, start.build());
        RunningService.write(call, RunningService.piece(mail));
        RunningService.commit(call);
        return account;
    }

    private List<Long> sort(long mailbox, SearchCriteria criteria) {
        return sort(mailbox, criteria, SortKey.SUBJECT);
    }

    private List<Long> sort(long mailbox, SearchCriteria criteria, SortKey... keys) {
        return sort(running.account, mailbox, criteria, keys);
    }

    private List<Long> sort(
            ByteString account, long mailbox, SearchCriteria criteria, SortKey... keys) {
        var order =
                new SortOrder(Stream.of(keys).map(key -> new SortCriterion(key, false)).toList());
        Iterator<SortResponse> responses =
                running.messages()
                        .sort(
                                SortRequest.newBuilder()
                                        .setAccountId(account)
                                        .setMailboxId(mailbox)
                                        .setCriteria(CriteriaCodec.encode(criteria))
                                        .addAllOrder(SortCodec.encode(order))
                                        .build());
        List<Long> uids = new ArrayList<>();
        responses.forEachRemaining(response ->
                response.getUidsList().forEach(uid -> uids.add(Integer.toUnsignedLong(uid))));
        return uids;
    }

    private List<ThreadMember> thread(long mailbox, ThreadAlgorithm algorithm) {
        Iterator<ThreadResponse> responses =
                running.messages()
                        .thread(
                                ThreadRequest.newBuilder()
                                        .setAccountId(running.account)
                                        .setMailboxId(mailbox)
                                        .setCriteria(CriteriaCodec.encode(ALL))
                                        .setAlgorithm(ThreadCodec.encode(algorithm))
                                        .build());
        List<ThreadMember> members = new ArrayList<>();
        responses.forEachRemaining(
                response -> members.addAll(ThreadCodec.decode(response.getMembers())));
        return members;
    }

    private static ThreadMember member(long uid, int replies) {
        return new ThreadMember(Optional.of(new Uid(uid)), replies);
    }

    private static UidSet uids(long first, long last) {
        return UidSet.of(new Uid(first), new Uid(last));
    }

    private static byte[] subject(String subject) {
        return mail("Subject: " + subject + "\r\n");
    }

    private static byte[] mail(String header) {
        return (header + "\r\nHello.\r\n").getBytes(StandardCharsets.US_ASCII);
    }
}
