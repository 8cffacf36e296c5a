package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.commit;
import static io.culver.mailbox.grpc.RunningService.mail;
import static io.culver.mailbox.grpc.RunningService.piece;
import static io.culver.mailbox.grpc.RunningService.refusal;
import static io.culver.mailbox.grpc.RunningService.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.SettleAppendRequest;
import io.culver.proto.model.v1.ModelProto;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Append and Read: messages are stored completely and unchanged, or not at all. */
class AppendTest {
    private final CountingStore store = new CountingStore();
    private RunningService running;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService(store.ports());
    }

    @AfterEach
    void stop() {
        running.close();
    }

    /** Rule F5. */
    @Test
    void returnsTheSameOctets() throws Exception {
        byte[] message = new byte[300_000];
        new Random(7).nextBytes(message);

        var appended = running.append("INBOX", message);

        assertEquals(1, running.open("INBOX").getStatus().getMessages());
        assertArrayEquals(message, read(firstEmail(appended.getMailboxId()), 0, message.length));
    }

    /** The blob id is derived from the email id, and a chunk that is not full is the last one. */
    @Test
    void readsASmallMessageWithoutItsMeta() throws Exception {
        byte[] small = mail("small");
        byte[] large = new byte[MailboxLimits.CHUNK_OCTETS];
        long smallEmail = firstEmail(running.append("INBOX", small).getMailboxId());
        long largeEmail = firstEmail(running.append("Drafts", large).getMailboxId());

        assertArrayEquals(small, read(smallEmail, 0, Long.MAX_VALUE));
        assertEquals(0, store.metaReads());
        assertArrayEquals(large, read(largeEmail, 0, Long.MAX_VALUE));
        assertEquals(1, store.metaReads());
    }

    @Test
    void readsAnyRangeUpToTheEnd() throws Exception {
        byte[] message = new byte[MailboxLimits.CHUNK_OCTETS * 2 + 100];
        new Random(8).nextBytes(message);
        long email = firstEmail(running.append("INBOX", message).getMailboxId());

        int edge = MailboxLimits.CHUNK_OCTETS;
        assertArrayEquals(
                Arrays.copyOfRange(message, edge - 5, edge + 5), read(email, edge - 5, 10));
        assertArrayEquals(
                Arrays.copyOfRange(message, message.length - 3, message.length),
                read(email, message.length - 3, 1_000));
        assertEquals(0, read(email, message.length + 10L, 5).length);
        assertEquals(0, read(email, 3, 0).length);
        assertArrayEquals(message, read(email, 0, Long.MAX_VALUE));
    }

    /** Senders cannot choose the mailboxes for drafts and sent mail. */
    @ParameterizedTest
    @CsvSource({"lists, Lists", "archive, Archive", "none, INBOX", "sent, INBOX"})
    void deliversToTheMailboxOfADetail(String detail, String mailbox) throws Exception {
        running.mailboxes()
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(running.account)
                                .setOpId(RunningService.newOp())
                                .setName("Lists")
                                .build());
        byte[] mail = mail("news");
        AppendRequest.Builder start = running.start("INBOX", mail.length, Flags.NONE).toBuilder();
        start.getStartBuilder().setDetail(detail);
        var call = running.beginAppend();
        RunningService.write(call, start.build());
        RunningService.write(call, RunningService.piece(mail));
        RunningService.commit(call);

        assertEquals(1, running.open(mailbox).getStatus().getMessages());
    }

    @Test
    void appendsManyMessagesAsOneChange() throws Exception {
        var mails = new byte[MailboxLimits.INDEXED_TOGETHER][];
        Arrays.setAll(mails, i -> mail("number " + i));
        var appended = running.append("INBOX", mails);

        var snapshot = running.open("INBOX");
        assertEquals(mails.length, snapshot.getStatus().getMessages());
        assertEquals(appended.getUids(), snapshot.getUids());
        assertEquals(appended.getModSeq(), snapshot.getStatus().getHighestModSeq());
        assertEquals(appended.getModSeq(), running.search.notices.take().value());
    }

    @Test
    void returnsTheOctetsOfEachMessageOfOneAppend() throws Exception {
        var mails = new byte[60][];
        Arrays.setAll(mails, i -> mail("number " + i + " " + "x".repeat(i * 400)));
        mails[30] = new byte[MailboxLimits.CHUNK_OCTETS + 100];
        new Random(10).nextBytes(mails[30]);
        long mailbox = running.append("INBOX", mails).getMailboxId();

        List<Long> emails = emails(mailbox, mails.length);
        assertEquals(mails.length, emails.size());
        for (int i = 0; i < mails.length; i++) {
            assertArrayEquals(mails[i], read(emails.get(i), 0, Long.MAX_VALUE));
        }
    }

    @Test
    void replacesAMessage() throws Exception {
        var first = running.append("INBOX", mail("one"));
        var replaced =
                AppendRequest.Replaced.newBuilder().setMailboxId(first.getMailboxId()).setUid(1);
        var start = running.start("INBOX", mail("two").length, Flags.NONE).toBuilder();
        start.getStartBuilder().setReplaced(replaced);

        var call = running.beginAppend();
        write(call, start.build());
        write(call, piece(mail("two")));
        var second = commit(call);

        var snapshot = running.open("INBOX");
        assertEquals(1, snapshot.getStatus().getMessages());
        assertEquals(second.getUids(), snapshot.getUids());

        var again = running.beginAppend();
        assertEquals(
                MailError.NO_SUCH_MESSAGE,
                refusal(() -> {
                    start.getStartBuilder().setOpId(RunningService.newOp());
                    write(again, start.build());
                    write(again, piece(mail("two")));
                    commit(again);
                }));
        assertEquals(1, running.open("INBOX").getStatus().getMessages());
    }

    /** An append is recognized as a retry by its operation id and its octets. */
    @Test
    void distinguishesARetryFromAnotherAppendWithTheSameOperationId() throws Exception {
        AppendRequest start = running.start("INBOX", mail("one").length, Flags.NONE);
        AppendResponse first = append(start, mail("one"));

        assertEquals(first, append(start, mail("one")));
        assertEquals(MailError.INVALID, refusal(() -> append(start, mail("two"))));
        assertEquals(1, running.open("INBOX").getStatus().getMessages());
    }

    private AppendResponse append(AppendRequest start, byte[] octets) throws Exception {
        var call = running.beginAppend();
        write(call, start);
        write(call, piece(octets));
        return commit(call);
    }

    /** Rule H17. */
    @Test
    @Tag("slow")
    void buffersOnlyAFewChunksOfALargeMessage() throws Exception {
        int pieces = 45 * 8;
        MessageDigest sent = MessageDigest.getInstance("SHA-256");
        var call = running.beginAppend();
        write(call, running.start("INBOX", (long) pieces * MailboxLimits.CHUNK_OCTETS, Flags.NONE));
        Random random = new Random(9);
        for (int i = 0; i < pieces; i++) {
            byte[] octets = new byte[MailboxLimits.CHUNK_OCTETS];
            random.nextBytes(octets);
            sent.update(octets);
            write(call, piece(octets));
        }
        long email = firstEmail(commit(call).getMailboxId());

        assertEquals(pieces, store.chunks());
        assertTrue(store.mostChunksUnderWay() <= MailboxLimits.PENDING_WRITES);
        MessageDigest received = MessageDigest.getInstance("SHA-256");
        Iterator<ReadResponse> responses = readResponses(email, 0, Long.MAX_VALUE);
        while (responses.hasNext()) {
            for (ReadResponse.Piece piece : responses.next().getPiecesList()) {
                received.update(piece.getOctets().asReadOnlyByteBuffer());
            }
        }
        HexFormat hex = HexFormat.of();
        assertEquals(hex.formatHex(sent.digest()), hex.formatHex(received.digest()));
    }

    /** Rules F12, I9. */
    @Test
    void deletesTheContentsOfACancelledAppend() throws Exception {
        var call = running.beginAppend();
        write(call, running.start("INBOX", mail("whole").length, Flags.NONE));
        write(call, piece(mail("whole")));
        write(call, running.start("INBOX", 1_000_000, Flags.NONE));
        write(call, piece(new byte[MailboxLimits.APPEND_PIECE_OCTETS]));
        until(() -> store.chunks() >= 3);

        call.cancel("the client is gone", null);

        until(() -> store.chunks() == 0 && store.metas() == 0);
        assertEquals(0, running.open("INBOX").getStatus().getMessages());
    }

    /** Rule F12. */
    @Test
    void refusesAMessageThatTheStoreRejects() throws Exception {
        store.refuseMetas();
        assertEquals(MailError.UNAVAILABLE, refusal(() -> running.append("INBOX", mail("one"))));
        assertEquals(0, running.open("INBOX").getStatus().getMessages());
        assertNothingStored();
    }

    @Test
    void refusesAMessageOfAnotherSizeThanAnnounced() {
        assertEquals(MailError.INVALID, refusal(() -> appendAnnounced(20, new byte[19])));
        assertEquals(MailError.INVALID, refusal(() -> appendAnnounced(20, new byte[21])));
        assertNothingStored();
    }

    @Test
    void refusesEmptyAndOversizeMessagesBeforeTheirOctets() {
        long tooBig = MailboxLimits.MESSAGE_SIZE.octets() + 1;

        assertEquals(MailError.INVALID, refusal(() -> appendAnnounced(0, new byte[0])));
        assertEquals(MailError.TOO_BIG, refusal(() -> appendAnnounced(tooBig, new byte[10])));
        assertNothingStored();
    }

    @Test
    void refusesAMissingTarget() {
        assertEquals(
                MailError.NO_SUCH_TARGET, refusal(() -> running.append("Nowhere", mail("lost"))));
        assertNothingStored();
    }

    @Test
    void storesNothingIfTheLastMessageIsRefused() {
        assertEquals(
                MailError.INVALID,
                refusal(() -> running.append("INBOX", mail("one"), mail("two"), new byte[0])));
        assertNothingStored();
        assertEquals(0, running.open("INBOX").getStatus().getMessages());
    }

    @Test
    void refusesOctetsBeforeAMessageAndCallsWithoutAMessage() {
        assertEquals(
                MailError.INVALID,
                refusal(() -> {
                    var call = running.beginAppend();
                    write(call, piece(mail("early")));
                    commit(call);
                }));
        assertEquals(MailError.INVALID, refusal(() -> commit(running.beginAppend())));
    }

    @Test
    void storesTheFlags() throws Exception {
        Flags flags = Flags.of(Flag.SEEN, Flag.of("$Forwarded"));

        running.append("INBOX", flags, mail("seen"));

        assertEquals(0, running.open("INBOX").getStatus().getUnseen());
        assertEquals("$Forwarded", running.open("INBOX").getKeywords(0));
    }

    /** After a negative outcome was reported, the append must never succeed. */
    @Test
    void anAppendThatWasReportedAsFailedNeverSucceeds() throws Exception {
        var start = running.start("INBOX", mail("late").length, Flags.NONE);
        var settle =
                SettleAppendRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(start.getStart().getOpId())
                        .build();

        assertFalse(running.messages().settleAppend(settle).hasAppended());

        assertEquals(
                MailError.INVALID,
                refusal(() -> {
                    var late = running.beginAppend();
                    write(late, start);
                    write(late, piece(mail("late")));
                    commit(late);
                }));
        assertEquals(0, running.open("INBOX").getStatus().getMessages());
        assertNothingStored();
        assertFalse(running.messages().settleAppend(settle).hasAppended());
    }

    @Test
    void reportsASuccessfulAppend() throws Exception {
        var start = running.start("INBOX", mail("one").length, Flags.NONE);
        var call = running.beginAppend();
        write(call, start);
        write(call, piece(mail("one")));
        var appended = commit(call);

        var settle =
                SettleAppendRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(start.getStart().getOpId());
        assertEquals(appended, running.messages().settleAppend(settle.build()).getAppended());
    }

    private void appendAnnounced(long announced, byte[] octets) throws Exception {
        var call = running.beginAppend();
        write(call, running.start("INBOX", announced, Flags.NONE));
        write(call, piece(octets));
        commit(call);
    }

    private void assertNothingStored() {
        until(() -> store.chunks() == 0 && store.metas() == 0);
    }

    private long firstEmail(long mailboxId) {
        return emails(mailboxId, 1).getFirst();
    }

    /** The email ids of the messages with the first UIDs. */
    private List<Long> emails(long mailboxId, int count) {
        return running.messages()
                .fetch(
                        FetchRequest.newBuilder()
                                .setAccountId(running.account)
                                .setMailboxId(mailboxId)
                                .setUids(UidSetCodec.encode(UidSet.of(new Uid(1), new Uid(count))))
                                .build())
                .next()
                .getRows()
                .getEmailIdsList();
    }

    private byte[] read(long email, long offset, long length) {
        var octets = new ByteArrayOutputStream();
        Iterator<ReadResponse> responses = readResponses(email, offset, length);
        boolean isLast = false;
        while (responses.hasNext()) {
            for (ReadResponse.Piece piece : responses.next().getPiecesList()) {
                octets.writeBytes(piece.getOctets().toByteArray());
                isLast = piece.getLast();
            }
        }
        assertTrue(isLast);
        return octets.toByteArray();
    }

    private Iterator<ReadResponse> readResponses(long email, long offset, long length) {
        return running.messages()
                .read(
                        ReadRequest.newBuilder()
                                .setAccountId(running.account)
                                .addStretches(
                                        ReadRequest.Stretch.newBuilder()
                                                .setEmailId(email)
                                                .setSpan(
                                                        ModelProto.Span.newBuilder()
                                                                .setOffset(offset)
                                                                .setLength(length)))
                                .build());
    }

    private static void until(BooleanSupplier condition) {
        Instant end = Instant.now().plus(Duration.ofSeconds(20));
        while (!condition.getAsBoolean()) {
            assertTrue(Instant.now().isBefore(end), "waited in vain");
            Thread.onSpinWait();
        }
    }
}
