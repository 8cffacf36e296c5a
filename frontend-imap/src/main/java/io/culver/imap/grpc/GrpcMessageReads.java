package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.EarlyContents;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.Computing;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.PartialMeta;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.proto.ColumnCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.MetaPartCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.StructureCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.MaildropsGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc.MessagesBlockingV2Stub;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.UidlsRequest;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.grpc.Channel;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the messages of one mailbox: their rows, descriptions, contents and UIDLs. If a stream is
 * retried, the caller receives nothing twice.
 */
final class GrpcMessageReads {
    private final AccountView view;
    private final ByteString accountId;
    private final Channel channel;
    private final Calls calls;
    private final MailboxId mailbox;
    private final Consumer<ModSeq> onSeen;

    /**
     * Makes calls for this mailbox.
     *
     * @param onSeen receives the account's last change that each response includes
     */
    GrpcMessageReads(AccountCalls service, MailboxId mailbox, Consumer<ModSeq> onSeen) {
        this.view = service.view();
        this.accountId = service.id();
        this.channel = service.channel();
        this.calls = service.calls();
        this.mailbox = mailbox;
        this.onSeen = onSeen;
    }

    /** The rows that changed after {@code since}, from a state that includes {@code atLeast}. */
    void rows(ModSeq since, ModSeq atLeast, UidSet uids, Consumer<MessageRows> chunk) {
        fetch(FetchRequest.newBuilder(), since, atLeast, uids, _ -> {}, chunk);
    }

    /** As {@link #rows}, and passes small contents to {@code early}. */
    void rowsToRead(
            ModSeq since,
            ModSeq atLeast,
            UidSet uids,
            EarlyContents early,
            Consumer<MessageRows> chunk) {
        var request = FetchRequest.newBuilder().setContents(true).setTakesChunks(true);
        early.excerpt()
                .filter(_ -> uids.size() == 1)
                .ifPresent(it ->
                        request.getExcerptBuilder()
                                .addAllPart(it.part())
                                .setSpan(StructureCodec.encode(it.span())));
        fetch(request, since, atLeast, uids, response -> pass(response, early), chunk);
    }

    private void pass(FetchResponse response, EarlyContents early) {
        for (FetchResponse.Content it : response.getContentsList()) {
            early.octets(
                    view.toShown(NumberCodec.emailId(it.getEmailId())),
                    it.getOffset(),
                    OctetsCodec.decode(it.getOctets(), it.getChunk()));
        }
        if (response.hasDescription()) {
            DescribeResponse.Description it = response.getDescription();
            early.structure(
                    view.toShown(NumberCodec.emailId(it.getEmailId())),
                    MetaCodec.decodeParts(it.getMeta()));
        }
    }

    private void fetch(
            FetchRequest.Builder request,
            ModSeq since,
            ModSeq atLeast,
            UidSet uids,
            Consumer<FetchResponse> beforeRows,
            Consumer<MessageRows> chunk) {
        request.setAccountId(accountId)
                .setMailboxId(mailbox.value())
                .setChangedSince(since.value())
                .setAtLeast(atLeast.value())
                .setColumns(true);
        List<UidSet> received = new ArrayList<>(List.of(UidSet.EMPTY));
        streamWhole(
                () -> {
                    UidSet rest = uids.minus(received.getLast());
                    return streams().fetch(request.setUids(UidSetCodec.encode(rest)).build());
                },
                response -> {
                    onSeen.accept(NumberCodec.modSeq(response.getAt()));
                    beforeRows.accept(response);
                    MessageRows rows = view.show(decode(response));
                    if (!rows.isEmpty()) {
                        chunk.accept(rows);
                        received.set(0, UidSet.of(new Uid(1), rows.getLast().uid())); // ascending
                    }
                });
    }

    /** A client would take the messages that a response lacks for expunged. */
    private static MessageRows decode(FetchResponse response) {
        if (response.hasRows()) {
            throw new MailException(MailError.UNAVAILABLE, "A mailbox node is too old");
        }
        return ColumnCodec.decode(response.getColumns());
    }

    void describe(
            List<EmailId> emails, Set<MetaPart> parts, BiConsumer<EmailId, PartialMeta> each) {
        for (int first = 0; first < emails.size(); ) {
            int most =
                    TransferClient.current().isSlow()
                            ? FrontendLimits.DESCRIBED_FOR_SLOW
                            : emails.size();
            List<EmailId> next = emails.subList(first, Math.min(emails.size(), first + most));
            describeAll(next, parts, each);
            first += next.size();
        }
    }

    private void describeAll(
            List<EmailId> emails, Set<MetaPart> parts, BiConsumer<EmailId, PartialMeta> each) {
        var request =
                DescribeRequest.newBuilder().setAccountId(accountId).setMailboxId(mailbox.value());
        MetaPartCodec.encode(parts, request);
        Set<EmailId> received = new HashSet<>();
        streamWhole(
                () -> {
                    request.clearEmailIds();
                    emails.stream()
                            .filter(email -> !received.contains(email))
                            .forEach(it -> request.addEmailIds(view.toStored(it).value()));
                    return streams().describe(request.build());
                },
                response -> {
                    for (DescribeResponse.Description it : response.getDescriptionsList()) {
                        Computing.giveWay();
                        EmailId email = view.toShown(NumberCodec.emailId(it.getEmailId()));
                        each.accept(email, MetaCodec.decodeParts(it.getMeta()));
                        received.add(email);
                    }
                });
    }

    /** Without a lease for gRPC's window, each call reads one piece. */
    void read(List<ContentRange> ranges, OpenMailbox.Pieces pieces) {
        var unread = new UnreadRanges(accountId, mailbox, view.toStored(ranges));
        while (!unread.isDone()) {
            long buffered = unread.octets(CallLimits.STREAM_WINDOW);
            try (Lease lease = TransferClient.current().leaseForSpeed()) {
                boolean readsAll = buffered <= FrontendLimits.READ_PIECE || lease.hold(buffered);
                Supplier<ReadRequest> request = readsAll ? unread::request : unread::requestPiece;
                boolean hasEnded =
                        stream(
                                () -> streams().read(request.get()),
                                response -> unread.accept(response, pieces),
                                lease::close);
                if (hasEnded && readsAll) {
                    return;
                }
            }
        }
    }

    private <T> void streamWhole(Supplier<BlockingClientCall<?, T>> rest, Consumer<T> consumer) {
        boolean hasEnded = false;
        while (!hasEnded) {
            hasEnded = stream(rest, consumer, () -> {});
        }
    }

    /**
     * Returns false if the call was cancelled, so that its responses do not wait for a slow client.
     */
    private <T> boolean stream(
            Supplier<BlockingClientCall<?, T>> rest, Consumer<T> consumer, Runnable onCancel) {
        TransferClient client = TransferClient.current();
        return calls.streamUntilCancelled(
                rest,
                (response, cancel) -> {
                    Runnable free =
                            () -> {
                                cancel.run();
                                onCancel.run();
                            };
                    client.write(() -> consumer.accept(response), free);
                });
    }

    Uidls uidls() {
        var request = UidlsRequest.newBuilder().setAccountId(accountId).build();
        List<Uidls> parts = new ArrayList<>();
        calls.stream(
                () -> {
                    parts.clear();
                    return Calls.within(CallLimits.STREAM, MaildropsGrpc.newBlockingV2Stub(channel))
                            .uidls(request);
                },
                response -> parts.add(UidlsCodec.decode(response.getUidls())));
        return Uidls.of(parts);
    }

    private MessagesBlockingV2Stub streams() {
        return Calls.within(CallLimits.STREAM, MessagesGrpc.newBlockingV2Stub(channel));
    }
}
