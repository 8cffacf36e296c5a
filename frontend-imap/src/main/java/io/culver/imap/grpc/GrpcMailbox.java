package io.culver.imap.grpc;

import io.culver.imap.store.Account;
import io.culver.imap.store.AfterStore;
import io.culver.imap.store.AppendSession;
import io.culver.imap.store.EarlyContents;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.ContentRange;
import io.culver.model.CopyResult;
import io.culver.model.EmailId;
import io.culver.model.ExpungeResult;
import io.culver.model.FlagChange;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.PartialMeta;
import io.culver.model.Progress;
import io.culver.model.Rights;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchResult;
import io.culver.model.SortOrder;
import io.culver.model.SortResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.proto.AclCodec;
import io.culver.proto.DeltaCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.CatchUp;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.ChangesGrpc.ChangesBlockingStub;
import io.culver.proto.mailbox.v1.OpenResponse;
import io.culver.proto.mailbox.v1.SinceRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.VanishedRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An open mailbox, read and changed over gRPC. It keeps the session's snapshot, rights and last
 * seen change, and leaves calls about messages to {@link GrpcMessageReads}, {@link
 * GrpcMessageWrites} and {@link GrpcSearch}.
 */
final class GrpcMailbox implements OpenMailbox {
    private final GrpcAccount account;
    private final AccountCalls service;
    private final AccountView view;
    private final Function<MailboxName, GrpcAccount> accounts;
    private final MailboxId mailbox;
    private final boolean claimsRecent;
    private final SharedChanges changes;
    private final GrpcSearch searches;
    private final RecentDownloads downloads = new RecentDownloads(System::nanoTime);
    private MailboxSnapshot snapshot;
    private Rights rights;

    /**
     * The account's last change that any response has included: later responses must include it,
     * too.
     */
    private ModSeq seen;

    /** The changes that came with a response, until the end of its command. */
    private Optional<SinceResponse> attached = Optional.empty();

    /**
     * Opens the mailbox in the state of the response.
     *
     * @param claimsRecent whether new messages are recent for this session alone. RFC 3501 §2.3.2
     * @param accounts finds the account that has a mailbox
     */
    GrpcMailbox(
            GrpcAccount account,
            AccountCalls service,
            OpenResponse opened,
            boolean claimsRecent,
            SharedChanges changes,
            Function<MailboxName, GrpcAccount> accounts) {
        this.account = account;
        this.service = service;
        this.view = service.view();
        this.accounts = accounts;
        this.rights = MailboxCodec.rights(opened.getRights());
        MailboxSnapshot stored = MailboxCodec.decode(opened.getSnapshot());
        this.snapshot = view.show(stored);
        this.mailbox = stored.status().id();
        this.claimsRecent = claimsRecent;
        this.changes = changes;
        this.searches =
                new GrpcSearch(
                        service.id(), mailbox, service.channel(), service.calls(), this::advance);
        this.seen = snapshot.at();
    }

    @Override
    public Account account() {
        return account;
    }

    @Override
    public Rights rights() {
        return rights;
    }

    @Override
    public MailboxSnapshot snapshot() {
        return snapshot;
    }

    @Override
    public void releaseUids() {
        snapshot =
                new MailboxSnapshot(
                        snapshot.at(),
                        snapshot.name(),
                        snapshot.status(),
                        UidSet.EMPTY,
                        snapshot.recentFrom(),
                        snapshot.firstUnseen(),
                        snapshot.keywords());
    }

    @Override
    public ModSeq seen() {
        return seen;
    }

    private void advance(ModSeq at) {
        seen = at.isAfter(seen) ? at : seen;
    }

    @Override
    public MailboxDelta changesSince(ModSeq since, ModSeq own) {
        return advance(read(since, own, ModSeq.ZERO));
    }

    @Override
    public MailboxDelta changesUpTo(ModSeq since, ModSeq own, ModSeq atLeast) {
        var request = new SharedChanges.OfMailbox(view.use(), mailbox, since, own, claimsRecent);
        return advance(changes.ofMailbox(request, atLeast, () -> read(since, own, atLeast)));
    }

    private SharedChanges.Update read(ModSeq since, ModSeq own, ModSeq atLeast) {
        var request =
                SinceRequest.newBuilder()
                        .setAccountId(service.id())
                        .setMailboxId(mailbox.value())
                        .setSince(since.value())
                        .setOwn(own.value())
                        .setAtLeast(atLeast.value())
                        .setClaimRecent(claimsRecent)
                        .build();
        return decode(service.calls().read(() -> changesStub().since(request)));
    }

    private Optional<CatchUp> catchUp(Optional<ModSeq> since) {
        var request =
                CatchUp.newBuilder().setMailboxId(mailbox.value()).setClaimRecent(claimsRecent);
        return since.map(it -> request.setSince(it.value()).build());
    }

    private void attach(SinceResponse response) {
        attached = Optional.of(response).filter(SinceResponse::hasDelta);
    }

    @Override
    public Optional<MailboxDelta> takeAttachedChanges() {
        Optional<SinceResponse> taken = attached;
        attached = Optional.empty();
        return taken.map(it -> advance(decode(it)));
    }

    private static SharedChanges.Update decode(SinceResponse response) {
        return new SharedChanges.Update(
                DeltaCodec.decode(response.getDelta()), AclCodec.rights(response.getRights()));
    }

    private MailboxDelta advance(SharedChanges.Update update) {
        rights = update.rights().isEmpty() ? rights : update.rights();
        MailboxDelta delta = update.delta();
        switch (delta) {
            case MailboxDelta.Changed changed -> advance(changed.upTo());
            case MailboxDelta.Reset(var now, var flags) -> {
                advance(now.at());
                return new MailboxDelta.Reset(view.show(now), flags);
            }
            case MailboxDelta.Gone() -> {}
        }
        return delta;
    }

    @Override
    public UidSet vanishedSince(ModSeq since, UidSet uids) {
        var request =
                VanishedRequest.newBuilder()
                        .setAccountId(service.id())
                        .setMailboxId(mailbox.value())
                        .setSince(since.value())
                        .setUids(UidSetCodec.encode(uids))
                        .build();
        return UidSetCodec.decode(
                service.calls().read(() -> changesStub().vanished(request)).getUids());
    }

    @Override
    public void rows(UidSet uids, Consumer<MessageRows> chunk) {
        rowsChangedSince(ModSeq.ZERO, uids, chunk);
    }

    @Override
    public void rowsChangedSince(ModSeq since, UidSet uids, Consumer<MessageRows> chunk) {
        reads().rows(since, seen, uids, chunk);
    }

    @Override
    public void rowsToRead(
            ModSeq since, UidSet uids, EarlyContents early, Consumer<MessageRows> chunk) {
        reads().rowsToRead(since, seen, uids, early, chunk);
    }

    @Override
    public void describe(
            List<EmailId> emails, Set<MetaPart> parts, BiConsumer<EmailId, PartialMeta> each) {
        reads().describe(emails, parts, each);
    }

    @Override
    public void read(List<ContentRange> ranges, Pieces pieces) {
        reads().read(ranges, pieces);
    }

    @Override
    public Stored store(
            UidSet uids, FlagChange change, Optional<ModSeq> unchangedSince, AfterStore next) {
        return writes().store(uids, change, unchangedSince, next, catchUp(next.since()));
    }

    @Override
    public ExpungeResult expunge(UidSet uids, Optional<ModSeq> since) {
        return writes().expunge(uids, downloads.among(uids), catchUp(since));
    }

    @Override
    public void noteDownload(Uid uid) {
        downloads.add(uid);
    }

    @Override
    public AppendSession append(MailboxName target, Optional<ModSeq> since) {
        GrpcAccount other = accounts.apply(target);
        return other.use().equals(view.use())
                ? other.append(target, catchUp(since), this::attach)
                : other.append(target);
    }

    @Override
    public void remove(UidSet uids) {
        writes().remove(snapshot.status().uidValidity(), uids);
    }

    @Override
    public Uidls uidls() {
        return reads().uidls();
    }

    /** Empty if the target is in the account of this mailbox. */
    private Optional<CopyAcrossAccounts> across(MailboxName target) {
        GrpcAccount other = accounts.apply(target);
        return other.id().equals(account.id())
                ? Optional.empty()
                : Optional.of(
                        new CopyAcrossAccounts(
                                this, () -> other.append(target), () -> other.open(target, false)));
    }

    @Override
    public CopyResult copy(UidSet uids, MailboxName target) {
        return across(target).map(it -> it.copy(uids)).orElseGet(() -> writes().copy(uids, target));
    }

    @Override
    public CopyResult move(UidSet uids, MailboxName target) {
        return across(target)
                .map(it -> it.move(uids))
                .orElseGet(() -> writes().move(uids, downloads.among(uids), target));
    }

    @Override
    public AppendSession replace(Uid uid, MailboxName target) {
        return across(target)
                .map(it -> it.replace(uid))
                .orElseGet(() -> writes().replace(account.id(), uid, target));
    }

    @Override
    public SearchResult search(SearchCriteria criteria) {
        return searches.search(view.toStored(criteria));
    }

    @Override
    public SortResult sort(SearchCriteria criteria, SortOrder order, Progress progress) {
        return searches.sort(view.toStored(criteria), order, progress);
    }

    @Override
    public List<ThreadMember> thread(
            SearchCriteria criteria, ThreadAlgorithm algorithm, Progress progress) {
        return searches.thread(view.toStored(criteria), algorithm, progress);
    }

    /** Created for each use, like {@link #writes}, so that an idle session does not hold it. */
    private GrpcMessageReads reads() {
        return new GrpcMessageReads(service, mailbox, this::advance);
    }

    private GrpcMessageWrites writes() {
        return new GrpcMessageWrites(service, mailbox, this::advance, this::attach);
    }

    private ChangesBlockingStub changesStub() {
        return Calls.within(CallLimits.CALL, ChangesGrpc.newBlockingStub(service.channel()));
    }
}
