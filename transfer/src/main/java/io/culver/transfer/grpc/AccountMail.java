package io.culver.transfer.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.FlagChange;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MessageRow;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.SearchCriteria;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.Responses;
import io.culver.proto.RowCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.SubscribeRequest;
import io.culver.proto.model.v1.ModelProto;
import io.culver.transfer.mailfile.FoundMessage;
import io.grpc.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Calls the mailbox service for the mail of one account, for imports and exports. */
public final class AccountMail {
    private static final int DESCRIBED_AT_ONCE = 500;

    private final Channel channel;
    private final ByteString accountId;
    private final RandomGenerator random;
    private final MessagesGrpc.MessagesBlockingV2Stub streams;
    private final BatchUploads uploads;

    public AccountMail(Channel channel, AccountId account, RandomGenerator random) {
        this.channel = channel;
        this.accountId = IdCodec.encode(account);
        this.random = random;
        this.streams = MessagesGrpc.newBlockingV2Stub(channel);
        this.uploads = new BatchUploads(channel, accountId);
    }

    /** All mailboxes and all subscribed names, in the order of LIST. */
    public List<ListedMailbox> mailboxes() {
        var request = ListRequest.newBuilder().setAccountId(accountId).build();
        return ServiceCalls.read(() -> mailboxCalls().list(request)).getMailboxesList().stream()
                .map(MailboxCodec::decode)
                .toList();
    }

    /**
     * Creates the mailbox, with this special use if it can have it. Does nothing if the mailbox
     * exists.
     */
    public void ensure(MailboxName name, Optional<SpecialUse> use) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(newOpId())
                        .setName(name.value())
                        .setUse(MailboxCodec.encode(use))
                        .build();
        try {
            ServiceCalls.change(() -> mailboxCalls().create(request));
        } catch (MailException refusal) {
            if (refusal.error() == MailError.USE_REFUSED) {
                ensure(name, Optional.empty());
            } else refusal.rethrowUnless(MailError.ALREADY_EXISTS);
        }
    }

    public void subscribe(MailboxName name) {
        var request =
                SubscribeRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(newOpId())
                        .setName(name.value())
                        .setSubscribed(true)
                        .build();
        ServiceCalls.change(() -> mailboxCalls().subscribe(request));
    }

    public MailboxSnapshot open(MailboxName name) {
        var request =
                OpenRequest.newBuilder().setAccountId(accountId).setName(name.value()).build();
        return MailboxCodec.decode(
                ServiceCalls.read(() -> mailboxCalls().open(request)).getSnapshot());
    }

    /** Reads UIDs, flags, dates and sizes of all messages, in the order of their UIDs. */
    public void rows(MailboxSnapshot mailbox, Consumer<List<MessageRow>> consumer) {
        rows(mailbox, mailbox.uids(), consumer);
    }

    private void rows(MailboxSnapshot mailbox, UidSet uids, Consumer<List<MessageRow>> consumer) {
        var request =
                FetchRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.status().id().value())
                        .setUids(UidSetCodec.encode(uids))
                        .build();
        Responses.takeAll(
                streams.fetch(request),
                ServiceCalls.SILENCE,
                response -> consumer.accept(RowCodec.decode(response.getRows())));
    }

    /**
     * Reads messages with the SHA-256 of their contents in hexadecimal. Leaves out messages for
     * which the service returns no description.
     */
    public void digests(MailboxSnapshot mailbox, BiConsumer<MessageRow, String> consumer) {
        digests(mailbox, mailbox.uids(), consumer);
    }

    /** The same for those messages of the snapshot that have this size. */
    public void digests(
            MailboxSnapshot mailbox, DataSize size, BiConsumer<MessageRow, String> consumer) {
        var isOfSize =
                new SearchCriteria.And(
                        List.of(
                                new SearchCriteria.Not(new SearchCriteria.SmallerThan(size)),
                                new SearchCriteria.Not(new SearchCriteria.LargerThan(size))));
        var request =
                SearchRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.status().id().value())
                        .setCriteria(CriteriaCodec.encode(isOfSize))
                        .build();
        UidSet found =
                UidSetCodec.decode(
                        ServiceCalls.read(() -> messageCalls().search(request)).getUids());
        digests(mailbox, found.intersect(mailbox.uids()), consumer);
    }

    private void digests(
            MailboxSnapshot mailbox, UidSet uids, BiConsumer<MessageRow, String> consumer) {
        List<MessageRow> rows = new ArrayList<>();
        if (!uids.isEmpty()) {
            rows(mailbox, uids, rows::addAll);
        }
        for (int i = 0; i < rows.size(); i += DESCRIBED_AT_ONCE) {
            List<MessageRow> page = rows.subList(i, Math.min(i + DESCRIBED_AT_ONCE, rows.size()));
            Map<Long, String> digests = digests(page);
            for (MessageRow row : page) {
                String digest = digests.get(row.email().value());
                if (digest != null) {
                    consumer.accept(row, digest);
                }
            }
        }
    }

    /** The SHA-256 of the contents of some messages, by their email ids. */
    public Map<Long, String> digests(List<MessageRow> rows) {
        var request = DescribeRequest.newBuilder().setAccountId(accountId);
        rows.forEach(row -> request.addEmailIds(row.email().value()));
        Map<Long, String> digests = new HashMap<>();
        Responses.takeAll(
                streams.describe(request.build()),
                ServiceCalls.SILENCE,
                response -> {
                    for (var description : response.getDescriptionsList()) {
                        digests.put(
                                description.getEmailId(), MetaCodec.sha256(description.getMeta()));
                    }
                });
        return digests;
    }

    /** Changes flags. */
    public void store(MailboxSnapshot mailbox, UidSet uids, FlagChange change) {
        var request =
                StoreRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(newOpId())
                        .setMailboxId(mailbox.status().id().value())
                        .setUids(UidSetCodec.encode(uids))
                        .setChange(FlagCodec.encode(change))
                        .build();
        ServiceCalls.change(() -> messageCalls().store(request));
    }

    /** Deletes those of the messages that have {@code \Deleted}. */
    public void expunge(MailboxSnapshot mailbox, UidSet uids) {
        var request =
                ExpungeRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(newOpId())
                        .setMailboxId(mailbox.status().id().value())
                        .setUids(UidSetCodec.encode(uids))
                        .build();
        ServiceCalls.change(() -> messageCalls().expunge(request));
    }

    /** Reads the whole contents of messages, one after the other. */
    public void contents(List<MessageRow> rows, BiConsumer<MessageRow, Octets> consumer) {
        var request = ReadRequest.newBuilder().setAccountId(accountId);
        for (MessageRow row : rows) {
            request.addStretches(
                    ReadRequest.Stretch.newBuilder()
                            .setEmailId(row.email().value())
                            .setSpan(ModelProto.Span.newBuilder().setLength(row.size().octets())));
        }
        Map<Integer, ByteBuffer> begun = new HashMap<>();
        Responses.takeAll(
                streams.read(request.build()),
                ServiceCalls.SILENCE,
                response -> {
                    for (ReadResponse.Piece piece : response.getPiecesList()) {
                        MessageRow row = rows.get(piece.getIndex());
                        assemble(piece, row, begun).ifPresent(whole -> consumer.accept(row, whole));
                    }
                });
    }

    /**
     * Adds a piece to its message, and returns the message if that was its last piece.
     *
     * @param begun the incomplete messages, by their indexes in the request
     */
    private static Optional<Octets> assemble(
            ReadResponse.Piece piece, MessageRow row, Map<Integer, ByteBuffer> begun) {
        // The buffer has the exact size and is never copied, as a message may be large.
        ByteBuffer content =
                begun.computeIfAbsent(
                        piece.getIndex(), _ -> ByteBuffer.allocate((int) row.size().octets()));
        piece.getOctets().copyTo(content);
        if (!piece.getLast()) {
            return Optional.empty();
        }
        begun.remove(piece.getIndex());
        if (content.hasRemaining()) {
            throw new MailException(MailError.CORRUPTION, "the message is shorter than its size");
        }
        return Optional.of(Octets.wrap(content.array()));
    }

    /** Where appended messages are: their mailbox, and their UIDs in the order of the upload. */
    public record Appended(long mailboxId, List<Uid> uids) {}

    /** Appends all of these messages or none. After OUTCOME_UNKNOWN, either is possible. */
    @CanIgnoreReturnValue
    public Appended append(MailboxName mailbox, List<FoundMessage> batch) {
        return append(mailbox, batch, false, () -> {});
    }

    /**
     * As {@link #append(MailboxName, List)}.
     *
     * @param isIndexed whether the account is indexed afterwards, as no more mail follows at once
     * @param turn returns when the messages, which have been sent then, may become visible. If it
     *     fails, they never will.
     */
    public Appended append(
            MailboxName mailbox, List<FoundMessage> batch, boolean isIndexed, Runnable turn) {
        AppendResponse response = uploads.upload(newOpId(), mailbox, batch, isIndexed, turn);
        List<Uid> uids = new ArrayList<>();
        UidSetCodec.decode(response.getUids()).forEach(uids::add);
        return new Appended(response.getMailboxId(), uids);
    }

    /**
     * Copies appended messages to another mailbox, without another upload.
     *
     * @param which the indexes of the messages in {@link Appended#uids}
     */
    public void copy(Appended appended, List<Integer> which, MailboxName target) {
        var uids = UidSet.builder();
        which.forEach(index -> uids.add(appended.uids.get(index)));
        var request =
                CopyRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(newOpId())
                        .setMailboxId(appended.mailboxId)
                        .setUids(UidSetCodec.encode(uids.build()))
                        .setTarget(target.value())
                        .build();
        ServiceCalls.change(() -> messageCalls().copy(request));
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxCalls() {
        return MailboxesGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    private MessagesGrpc.MessagesBlockingStub messageCalls() {
        return MessagesGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    private ByteString newOpId() {
        return IdCodec.encode(OpId.random(random));
    }
}
