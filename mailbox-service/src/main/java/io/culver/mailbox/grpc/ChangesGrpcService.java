package io.culver.mailbox.grpc;

import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.Guests;
import io.culver.mailbox.watch.Watches;
import io.culver.model.AccountId;
import io.culver.model.AccountNews;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.UidSet;
import io.culver.proto.DeltaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NewsCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.AnnounceRequest;
import io.culver.proto.mailbox.v1.AnnounceResponse;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.ContentsRequest;
import io.culver.proto.mailbox.v1.ContentsResponse;
import io.culver.proto.mailbox.v1.KeptContentsRequest;
import io.culver.proto.mailbox.v1.LargeContentsRequest;
import io.culver.proto.mailbox.v1.LossesRequest;
import io.culver.proto.mailbox.v1.LossesResponse;
import io.culver.proto.mailbox.v1.NewsRequest;
import io.culver.proto.mailbox.v1.NewsResponse;
import io.culver.proto.mailbox.v1.SinceRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.VanishedRequest;
import io.culver.proto.mailbox.v1.VanishedResponse;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.culver.proto.server.CallingFrontEnd;
import io.culver.proto.server.Unary;
import io.culver.runtime.Parallel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.roaringbitmap.longlong.LongIterator;

/** The gRPC service {@code culver.mailbox.v1.Changes}. */
public final class ChangesGrpcService extends ChangesGrpc.ChangesImplBase {
    private static final ContentsResponse OTHER_HISTORY =
            ContentsResponse.newBuilder().setOtherHistory(true).build();

    private final AccountOwners owners;
    private final AccountAccess access;
    private final Watches watches;
    private final BiPredicate<AccountId, ModSeq> copyEndsAt;
    private final Executor threads;
    private final Streaming streaming;

    /**
     * Serves the changes of these accounts.
     *
     * @param watches one for each call of Watch
     * @param copyEndsAt whether a change is the last in the stored copy of an account's index
     * @param threads run handlers that block
     */
    public ChangesGrpcService(
            AccountOwners owners,
            Guests guests,
            Watches watches,
            BiPredicate<AccountId, ModSeq> copyEndsAt,
            Executor threads) {
        this.copyEndsAt = copyEndsAt;
        this.owners = owners;
        this.access = new AccountAccess(owners, guests);
        this.watches = watches;
        this.threads = threads;
        streaming = new Streaming(threads);
    }

    @Override
    public void since(SinceRequest request, StreamObserver<SinceResponse> response) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());

        AccountOwner owner = access.withoutCheck(request.getAccountId());
        ModSeq since = NumberCodec.modSeq(request.getSince());
        ModSeq own = NumberCodec.modSeq(request.getOwn());
        ModSeq atLeast = NumberCodec.modSeq(request.getAtLeast());
        Actor actor = IdCodec.accountUse(request.getAccountId()).actor();
        MailboxDelta delta =
                atLeast.equals(ModSeq.ZERO)
                        ? owner.changes().ofMailbox(mailbox, since, own, actor)
                        : owner.changes().ofMailboxUpTo(mailbox, since, own, atLeast, actor);
        // After the delta, so that the rights are not older than the changes that it includes.
        Rights rights = access.rights(request.getAccountId(), mailbox);
        var answer = SinceResponse.newBuilder();
        if (!rights.contains(Right.READ)) {
            delta = new MailboxDelta.Gone();
        } else if (actor instanceof Actor.Guest) {
            answer.setRights(rights.toString());
        }
        if (request.getClaimRecent()) {
            delta = owner.claimRecent(mailbox, delta);
        }
        Unary.answer(response, answer.setDelta(DeltaCodec.encode(delta)).build());
    }

    @Override
    public void news(NewsRequest request, StreamObserver<NewsResponse> response) {
        Actor actor = access.toChange(request.getAccountId()).actor();
        AccountOwner owner = access.toReadAny(request.getAccountId());
        ModSeq atLeast =
                actor instanceof Actor.Owner
                        ? NumberCodec.modSeq(request.getAtLeast())
                        : owner.current().seq(); // their rights may have changed
        AccountNews news =
                owner.changes().news(NumberCodec.modSeq(request.getSince()), atLeast, actor);
        Unary.answer(response, NewsCodec.encode(news));
    }

    @Override
    public void vanished(VanishedRequest request, StreamObserver<VanishedResponse> response) {
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        UidSet vanished =
                owners.owner(access.toRead(request.getAccountId(), mailbox).account())
                        .changes()
                        .vanishedSince(
                                mailbox,
                                NumberCodec.modSeq(request.getSince()),
                                UidSetCodec.decode(request.getUids()));
        Unary.answer(
                response,
                VanishedResponse.newBuilder().setUids(UidSetCodec.encode(vanished)).build());
    }

    @Override
    public void announce(AnnounceRequest request, StreamObserver<AnnounceResponse> response) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        ModSeq seq = NumberCodec.modSeq(request.getSeq());
        boolean isWatched = owners.listeners().isListenedTo(account);
        ChangeLine.of(account, seq)
                .addKeyValue("watched", isWatched)
                .log("Change received from another node");
        if (isWatched) {
            AccountOwner owner = owners.owner(account);
            if (seq.isAfter(owner.cached().seq())) {
                var _ = owner.current(); // reads the new entries, which notifies the listeners
            }
        }
        Unary.answer(response, AnnounceResponse.getDefaultInstance());
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
        var stream =
                new WatchStream(
                        access,
                        watches.begin(CallingFrontEnd.current().shown()),
                        watches.sessions(),
                        new PacedObserver<>(responses));
        Parallel.start(threads, stream::send);
        return stream;
    }

    @Override
    public void contents(ContentsRequest request, StreamObserver<ContentsResponse> responses) {
        AccountOwner owner = access.own(request.getAccountId());
        ModSeq since = NumberCodec.modSeq(request.getSince());
        Optional<NewContents> gained =
                request.getKnownHash().isEmpty()
                        ? Optional.of(owner.changes().contentsToSearch(since))
                        : owner.changes()
                                .contentsSince(since, known(request))
                                .or(() -> sinceCopy(owner, since, request));
        if (gained.isEmpty()) {
            responses.onNext(OTHER_HISTORY);
            responses.onCompleted();
            return;
        }
        boolean isShort =
                gained.get().emails().getLongCardinality() <= MailboxLimits.EMAIL_IDS_PER_RESPONSE;
        streaming.answer(responses, isShort, out -> send(gained.get(), out));
    }

    @Override
    public void losses(LossesRequest request, StreamObserver<LossesResponse> response) {
        if (request.getAmongCount() > MailboxLimits.IDS_PER_CALL) {
            throw new MailException(MailError.INVALID, "Too many accounts");
        }
        List<AccountId> accounts = request.getAmongList().stream().map(IdCodec::accountId).toList();
        var answer = LossesResponse.newBuilder();
        owners.losses().last(accounts).forEach(it -> answer.addLostSeqs(it.value()));
        Unary.answer(response, answer.build());
    }

    @Override
    public void keptContents(
            KeptContentsRequest request, StreamObserver<ContentsResponse> responses) {
        NewContents kept = owners.losses().kept(IdCodec.accountId(request.getAccountId()));
        streaming.answer(responses, out -> send(kept, out));
    }

    @Override
    public void largeContents(
            LargeContentsRequest request, StreamObserver<ContentsResponse> responses) {
        NewContents kept =
                owners.losses()
                        .keptLarger(
                                IdCodec.accountId(request.getAccountId()),
                                request.getAboveOctets());
        streaming.answer(responses, out -> send(kept, out));
    }

    /**
     * An index that nobody searches falls behind the retained hashes. Its copy vouches for it then,
     * because a restored store has the copies of its own history.
     */
    private Optional<NewContents> sinceCopy(
            AccountOwner owner, ModSeq since, ContentsRequest request) {
        ModSeq known = known(request).seq();
        return copyEndsAt.test(IdCodec.accountId(request.getAccountId()), since)
                ? owner.changes().contentsSinceSwept(since, known)
                : Optional.empty();
    }

    private static EntryId known(ContentsRequest request) {
        return new EntryId(
                NumberCodec.modSeq(request.getKnownSeq()),
                new EntryHash(IdCodec.uuid(request.getKnownHash())));
    }

    /** Only the first response can have {@code reset}, and only the last one has {@code up_to}. */
    private static void send(NewContents gained, Consumer<ContentsResponse> out) {
        var batch = ContentsResponse.newBuilder().setReset(gained.isReset());
        LongIterator emails = gained.emails().getLongIterator();
        while (emails.hasNext()) {
            if (batch.getEmailIdsCount() == MailboxLimits.EMAIL_IDS_PER_RESPONSE) {
                out.accept(batch.build());
                batch.clear();
            }
            batch.addEmailIds(emails.next());
        }
        gained.hash().ifPresent(it -> batch.setUpToHash(IdCodec.encode(it.value())));
        out.accept(batch.setUpTo(gained.upTo().value()).build());
    }
}
