package io.culver.search.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.Responses;
import io.culver.proto.StructureCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AccountIdsRequest;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.ContentsRequest;
import io.culver.proto.mailbox.v1.ContentsResponse;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.KeptContentsRequest;
import io.culver.proto.mailbox.v1.LargeContentsRequest;
import io.culver.proto.mailbox.v1.LossesRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.routing.Nodes;
import io.culver.search.ingest.AccountFeed;
import io.culver.search.limits.SearchLimits;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Reads accounts' logs and mail from the mailbox service over gRPC. */
public final class GrpcAccountFeed implements AccountFeed {
    private final Nodes mailbox;

    /** Calls these nodes of the mailbox service. */
    public GrpcAccountFeed(Nodes mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public Set<AccountId> existing(Set<AccountId> accounts) {
        Set<AccountId> existing = new HashSet<>();
        List<AccountId> all = List.copyOf(accounts);
        for (int first = 0; first < all.size(); first += SearchLimits.ACCOUNTS_PER_CALL) {
            var request = AccountIdsRequest.newBuilder();
            all.subList(first, Math.min(first + SearchLimits.ACCOUNTS_PER_CALL, all.size()))
                    .forEach(it -> request.addAmong(IdCodec.encode(it)));
            takeAll(
                    bounded(DirectoryGrpc.newBlockingV2Stub(mailbox.any()))
                            .accountIds(request.build()),
                    response ->
                            response.getAccountIdsList().stream()
                                    .map(IdCodec::accountId)
                                    .forEach(existing::add));
        }
        return existing;
    }

    @Override
    public Map<AccountId, ModSeq> losses(List<AccountId> accounts) {
        var request = LossesRequest.newBuilder();
        accounts.forEach(it -> request.addAmong(IdCodec.encode(it)));
        var node = bounded(ChangesGrpc.newBlockingStub(mailbox.any()));
        var response = ServiceCalls.read(() -> node.losses(request.build()));
        Map<AccountId, ModSeq> losses = new HashMap<>();
        for (int i = 0; i < accounts.size(); i++) {
            losses.put(accounts.get(i), NumberCodec.modSeq(response.getLostSeqs(i)));
        }
        return losses;
    }

    @Override
    public Roaring64NavigableMap kept(AccountId account) {
        var request = KeptContentsRequest.newBuilder().setAccountId(IdCodec.encode(account));
        var changes = ChangesGrpc.newBlockingV2Stub(mailbox.of(account));
        var kept = new Added();
        takeAll(bounded(changes).keptContents(request.build()), kept::take);
        return kept.emails;
    }

    @Override
    public Roaring64NavigableMap keptLarger(AccountId account, long octets) {
        var request =
                LargeContentsRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setAboveOctets(octets);
        var changes = ChangesGrpc.newBlockingV2Stub(mailbox.of(account));
        var kept = new Added();
        takeAll(bounded(changes).largeContents(request.build()), kept::take);
        return kept.emails;
    }

    @Override
    public Optional<AddedContents> since(AccountId account, ModSeq since, Optional<EntryId> known) {
        var request =
                ContentsRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setSince(since.value());
        known.ifPresent(it ->
                request.setKnownSeq(it.seq().value())
                        .setKnownHash(IdCodec.encode(it.hash().value())));
        var changes = ChangesGrpc.newBlockingV2Stub(mailbox.of(account));
        var added = new Added();
        takeAll(bounded(changes).contents(request.build()), added::take);
        return added.result().filter(it -> !since.isAfter(it.upTo()));
    }

    /** What the responses to one request say. */
    private static final class Added {
        private final Roaring64NavigableMap emails = new Roaring64NavigableMap();
        private boolean isEverything;
        private boolean isOtherHistory;
        private ModSeq upTo = ModSeq.ZERO; // if the account has no changes
        private Optional<EntryId> newest = Optional.empty();

        void take(ContentsResponse response) {
            isOtherHistory |= response.getOtherHistory();
            if (response.getReset()) {
                emails.clear();
                isEverything = true;
            }
            response.getEmailIdsList().forEach(id -> emails.add(NumberCodec.emailId(id).value()));
            if (response.getUpTo() != 0) {
                upTo = NumberCodec.modSeq(response.getUpTo());
                newest = newest(response, upTo);
            }
        }

        /** Absent if the account has another history. */
        Optional<AddedContents> result() {
            return isOtherHistory
                    ? Optional.empty()
                    : Optional.of(new AddedContents(isEverything, emails, upTo, newest));
        }
    }

    private static Optional<EntryId> newest(ContentsResponse response, ModSeq upTo) {
        return Optional.of(response.getUpToHash())
                .filter(it -> !it.isEmpty())
                .map(it -> new EntryId(upTo, new EntryHash(IdCodec.uuid(it))));
    }

    @Override
    public Map<EmailId, MessageMeta> describe(AccountId account, List<EmailId> emails) {
        var request =
                DescribeRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .addAllEmailIds(emails.stream().map(EmailId::value).toList())
                        .build();
        var messages = MessagesGrpc.newBlockingV2Stub(mailbox.of(account));
        Map<EmailId, MessageMeta> known = new LinkedHashMap<>();
        takeAll(
                bounded(messages).describe(request),
                response -> {
                    for (var description : response.getDescriptionsList()) {
                        known.put(
                                NumberCodec.emailId(description.getEmailId()),
                                MetaCodec.decode(description.getMeta()));
                    }
                });
        return known;
    }

    @Override
    public List<Octets> read(AccountId account, List<ContentRange> ranges) {
        var request = ReadRequest.newBuilder().setAccountId(IdCodec.encode(account));
        for (ContentRange range : ranges) {
            request.addStretches(
                    ReadRequest.Stretch.newBuilder()
                            .setEmailId(range.email().value())
                            .setSpan(StructureCodec.encode(range.span())));
        }
        var messages = MessagesGrpc.newBlockingV2Stub(mailbox.of(account));
        var joined = new Joined();
        takeAll(bounded(messages).read(request.build()), joined::take);
        if (joined.ranges.size() != ranges.size()) {
            throw new MailException(
                    MailError.UNAVAILABLE, "Octets are missing in the mailbox service's response");
        }
        return joined.ranges;
    }

    /** Ranges, joined from their pieces. */
    private static final class Joined {
        private final List<Octets> ranges = new ArrayList<>();
        private ByteString range = ByteString.EMPTY;

        void take(ReadResponse response) {
            for (ReadResponse.Piece piece : response.getPiecesList()) {
                range = range.concat(piece.getOctets());
                if (piece.getLast()) {
                    ranges.add(Octets.wrap(range.toByteArray()));
                    range = ByteString.EMPTY;
                }
            }
        }
    }

    /** Unlike an iterator, this handles what arrives on the caller's thread. */
    private static <R> void takeAll(BlockingClientCall<?, R> call, Consumer<R> consumer) {
        Responses.takeAll(call, SearchLimits.MAILBOX_CALL, consumer);
    }

    /**
     * Limits the time and response size of a call, which waits while the mailbox service is
     * unavailable.
     */
    static <S extends AbstractStub<S>> S bounded(S stub) {
        return stub.withWaitForReady()
                .withDeadlineAfter(SearchLimits.MAILBOX_CALL)
                .withMaxInboundMessageSize((int) SearchLimits.MAILBOX_RESPONSE.octets());
    }
}
