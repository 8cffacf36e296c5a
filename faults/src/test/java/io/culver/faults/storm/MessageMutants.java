package io.culver.faults.storm;

import com.google.protobuf.ByteString;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.ColumnCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.model.v1.ModelProto;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Faults in commands on messages. */
final class MessageMutants {
    private static final long PATIENCE_SECONDS = 10;

    private MessageMutants() {}

    static List<Mutant> all() {
        return Stream.of(
                        losses(),
                        repetitions(),
                        refusals(),
                        places(),
                        flags(),
                        contents(),
                        searches())
                .flatMap(List::stream)
                .toList();
    }

    /** OK, but nothing is stored. */
    private static List<Mutant> losses() {
        return List.of(
                Mutant.ofAnswer(
                                "acknowledges APPEND and loses the message",
                                MessagesGrpc.getAppendMethod(),
                                MessageMutants::remove,
                                "I5")
                        .every(10),
                Mutant.ofRequest(
                                "acknowledges STORE without storing",
                                MessagesGrpc.getStoreMethod(),
                                (_, store) -> Optional.of(alone(store).clearUids().build()),
                                "I7")
                        .every(3));
    }

    /** The command is executed on more or fewer messages than requested. */
    private static List<Mutant> repetitions() {
        return List.of(
                Mutant.ofAnswer(
                                "appends again without the id of the operation",
                                MessagesGrpc.getAppendMethod(),
                                MessageMutants::appendAgain,
                                "I6")
                        .every(10),
                Mutant.ofAnswer(
                                "copies again without the id of the operation",
                                MessagesGrpc.getCopyMethod(),
                                (requests, response, service) -> {
                                    var again = requests.getFirst().toBuilder().setOpId(newOp());
                                    MessagesGrpc.newBlockingStub(service).copy(again.build());
                                    return Optional.of(response);
                                },
                                "I6")
                        .every(3),
                Mutant.ofRequest(
                        "stores only the first message of an APPEND",
                        MessagesGrpc.getAppendMethod(),
                        (before, request) ->
                                before.stream().filter(AppendRequest::hasStart).count()
                                                        + (request.hasStart() ? 1 : 0)
                                                > 1
                                        ? Optional.empty()
                                        : Optional.of(request),
                        "I15"));
    }

    /** NO, but the command was executed. */
    private static List<Mutant> refusals() {
        return List.of(
                Mutant.ofAnswer(
                                "refuses an APPEND that took effect",
                                MessagesGrpc.getAppendMethod(),
                                (_, _, _) -> {
                                    throw new MailException(MailError.LIMIT, "Too many");
                                },
                                "I6")
                        .every(10),
                Mutant.ofAnswer(
                                "refuses an EXPUNGE that took effect",
                                MessagesGrpc.getExpungeMethod(),
                                (_, _, _) -> {
                                    throw new MailException(MailError.LIMIT, "Too many");
                                },
                                "I5")
                        .every(3));
    }

    /** Wrong UIDs, and messages in two mailboxes. */
    private static List<Mutant> places() {
        return List.of(
                Mutant.ofAnswer(
                                "assigns a lower UID than before",
                                MessagesGrpc.getAppendMethod(),
                                (_, response, _) ->
                                        Optional.of(
                                                response.toBuilder()
                                                        .setUids(shifted(response.getUids(), -1))
                                                        .build()),
                                "I1",
                                "I2",
                                "I4")
                        .every(5),
                Mutant.ofAnswer(
                        "returns wrong UIDs of copies",
                        MessagesGrpc.getCopyMethod(),
                        (_, response, _) ->
                                Optional.of(
                                        response.toBuilder()
                                                .setTargetUids(shifted(response.getTargetUids(), 1))
                                                .build()),
                        "I2",
                        "I6",
                        "I15"),
                Mutant.ofOther(
                        "leaves moved messages in their mailbox",
                        MessagesGrpc.getMoveMethod(),
                        MessagesGrpc.getCopyMethod(),
                        "I14"));
    }

    /** Wrong flags and mod-sequences. */
    private static List<Mutant> flags() {
        return List.of(
                Mutant.ofRequest(
                                "loses other flags when it sets one",
                                MessagesGrpc.getStoreMethod(),
                                (_, store) -> Optional.of(overwriting(store)),
                                "I7")
                        .every(2),
                Mutant.ofRequest(
                                "leaves out a message of a STORE",
                                MessagesGrpc.getStoreMethod(),
                                (_, store) ->
                                        Optional.of(
                                                alone(store)
                                                        .setUids(withoutFirst(store.getUids()))
                                                        .build()),
                                "I7")
                        .every(3),
                Mutant.ofRequest(
                        "ignores UNCHANGEDSINCE",
                        MessagesGrpc.getStoreMethod(),
                        (_, store) -> Optional.of(store.toBuilder().clearUnchangedSince().build()),
                        "I7"),
                Mutant.ofAnswer(
                        "uses a MODSEQ again",
                        MessagesGrpc.getFetchMethod(),
                        (_, response, _) -> Optional.of(withCoarseModSeqs(response)),
                        "I8"));
    }

    /** Contents of other messages and of other users. */
    private static List<Mutant> contents() {
        return List.of(
                Mutant.ofAnswer(
                                "returns another message's octets",
                                MessagesGrpc.getFetchMethod(),
                                swappingOctets(FetchRequest::getAccountId),
                                "I1")
                        .every(2),
                Mutant.ofAnswer(
                                "returns another user's octets",
                                MessagesGrpc.getFetchMethod(),
                                swappingOctets(_ -> ByteString.EMPTY),
                                "I17")
                        .every(2),
                Mutant.ofAnswer(
                        "swaps two envelopes",
                        MessagesGrpc.getDescribeMethod(),
                        (_, response, _) -> Optional.of(swapped(response)),
                        "I1"));
    }

    /** Wrong SEARCH responses. */
    private static List<Mutant> searches() {
        return List.of(
                Mutant.ofAnswer(
                        "finds too little",
                        MessagesGrpc.getSearchMethod(),
                        (_, response, _) ->
                                Optional.of(
                                        response.toBuilder()
                                                .setUids(withoutFirst(response.getUids()))
                                                .build()),
                        "I18"),
                Mutant.ofAnswer(
                        "finds too much",
                        MessagesGrpc.getSearchMethod(),
                        (_, response, _) ->
                                Optional.of(
                                        response.toBuilder()
                                                .setUids(upTo(response.getUids()))
                                                .build()),
                        "I18"));
    }

    static ModelProto.UidSet withoutFirst(ModelProto.UidSet set) {
        UidSet uids = UidSetCodec.decode(set);
        return uids.first()
                .map(first -> UidSetCodec.encode(uids.minus(UidSet.of(first))))
                .orElse(set);
    }

    private static ModelProto.UidSet upTo(ModelProto.UidSet set) {
        return UidSetCodec.decode(set)
                .last()
                .map(last -> UidSetCodec.encode(UidSet.of(new Uid(1), last)))
                .orElse(set);
    }

    private static ModelProto.UidSet shifted(ModelProto.UidSet set, long by) {
        UidSet.Builder shifted = UidSet.builder();
        UidSetCodec.decode(set).forEach(uid -> shifted.add(new Uid(Math.max(1, uid.value() + by))));
        return UidSetCodec.encode(shifted.build());
    }

    private static ByteString newOp() {
        return IdCodec.encode(new OpId(UUID.randomUUID()));
    }

    /** Simulates a response that was sent before its commit, which then failed. */
    private static Optional<AppendResponse> remove(
            List<AppendRequest> requests, AppendResponse response, Channel service) {
        var messages = MessagesGrpc.newBlockingStub(service);
        ByteString account = requests.getFirst().getStart().getAccountId();
        var deleted =
                ModelProto.FlagChange.newBuilder()
                        .setKind(ModelProto.FlagChange.Kind.ADD)
                        .setFlags(ModelProto.Flags.newBuilder().addNames("\\Deleted"));
        messages.store(
                StoreRequest.newBuilder()
                        .setAccountId(account)
                        .setOpId(newOp())
                        .setMailboxId(response.getMailboxId())
                        .setUids(response.getUids())
                        .setChange(deleted)
                        .build());
        messages.expunge(
                ExpungeRequest.newBuilder()
                        .setAccountId(account)
                        .setOpId(newOp())
                        .setMailboxId(response.getMailboxId())
                        .setUids(response.getUids())
                        .build());
        return Optional.of(response);
    }

    private static Optional<AppendResponse> appendAgain(
            List<AppendRequest> requests, AppendResponse response, Channel service) {
        var done = new CountDownLatch(1);
        StreamObserver<AppendRequest> again =
                MessagesGrpc.newStub(service)
                        .append(
                                new StreamObserver<>() {
                                    @Override
                                    public void onNext(AppendResponse other) {}

                                    @Override
                                    public void onError(Throwable failure) {
                                        done.countDown();
                                    }

                                    @Override
                                    public void onCompleted() {
                                        done.countDown();
                                    }
                                });
        for (AppendRequest request : requests) {
            var copy = request.toBuilder();
            if (request.hasStart()) {
                copy.getStartBuilder().setOpId(newOp());
            }
            again.onNext(copy.build());
        }
        again.onCompleted();
        try {
            var _ = done.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.of(response);
    }

    /** The front end then fetches the rows of all messages that the client has named. */
    private static StoreRequest.Builder alone(StoreRequest store) {
        return store.toBuilder().clearRows().clearCatchUp();
    }

    private static StoreRequest overwriting(StoreRequest store) {
        var copy = store.toBuilder();
        if (store.getChange().getKind() == ModelProto.FlagChange.Kind.ADD) {
            copy.getChangeBuilder().setKind(ModelProto.FlagChange.Kind.REPLACE);
        }
        return copy.build();
    }

    private static FetchResponse withCoarseModSeqs(FetchResponse response) {
        List<MessageRow> rows =
                ColumnCodec.decode(response.getColumns()).stream()
                        .map(MessageMutants::withCoarseModSeq)
                        .toList();
        return response.toBuilder()
                .setColumns(ColumnCodec.encode(MessageRows.copyOf(rows)))
                .build();
    }

    private static MessageRow withCoarseModSeq(MessageRow it) {
        return new MessageRow(
                it.uid(),
                it.email(),
                it.thread(),
                it.flags(),
                new ModSeq(it.modSeq().value() / 8 * 8 + 1),
                it.size(),
                it.internalDate(),
                it.saved());
    }

    /**
     * Small messages are sent with their rows. Each gets the octets of the one that was last sent
     * for the same key, cut or padded to its own size.
     */
    private static Mutant.Answer<FetchRequest, FetchResponse> swappingOctets(
            Function<FetchRequest, ByteString> key) {
        Map<ByteString, ByteString> last = new ConcurrentHashMap<>();
        return (requests, response, _) -> {
            var copy = response.toBuilder();
            for (var content : copy.getContentsBuilderList()) {
                ByteString own =
                        ByteString.copyFrom(
                                OctetsCodec.decode(content.getOctets(), content.getChunk()));
                ByteString other = last.put(key.apply(requests.getFirst()), own);
                if (other != null) {
                    content.clearChunk().setOctets(other.concat(own).substring(0, own.size()));
                }
            }
            return Optional.of(copy.build());
        };
    }

    private static DescribeResponse swapped(DescribeResponse response) {
        if (response.getDescriptionsCount() < 2) {
            return response;
        }
        var copy = response.toBuilder();
        copy.getDescriptionsBuilder(0).setMeta(response.getDescriptions(1).getMeta());
        copy.getDescriptionsBuilder(1).setMeta(response.getDescriptions(0).getMeta());
        return copy.build();
    }
}
