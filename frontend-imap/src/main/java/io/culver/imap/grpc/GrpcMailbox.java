package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.store.Account;
import io.culver.imap.store.AppendSession;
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
import io.culver.model.StoreResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.proto.AclCodec;
import io.culver.proto.ColumnCodec;
import io.culver.proto.DeltaCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.MetaCodec;
import io.culver.proto.MetaPartCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.ResultCodec;
import io.culver.proto.RowCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.ChangesGrpc.ChangesBlockingStub;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.MaildropsGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc.MessagesBlockingStub;
import io.culver.proto.mailbox.v1.MessagesGrpc.MessagesBlockingV2Stub;
import io.culver.proto.mailbox.v1.MoveRequest;
import io.culver.proto.mailbox.v1.OpenResponse;
import io.culver.proto.mailbox.v1.RemoveRequest;
import io.culver.proto.mailbox.v1.SinceRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.UidlsRequest;
import io.culver.proto.mailbox.v1.VanishedRequest;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** An open mailbox, read and changed over gRPC. */
final class GrpcMailbox implements OpenMailbox {
    private final GrpcAccount account;
    private final AccountView view;

    private final Function<MailboxName, GrpcAccount> accounts;
    private final ByteString accountId;

    private final MailboxId mailbox;
    private final boolean claimsRecent;
    private final Channel channel;
    private final Calls calls;
    private final SharedChanges changes;
    private final GrpcSearch searches;
    private MailboxSnapshot snapshot;
    private Rights rights;

    /**
     * The account's last change that any response has included: later responses must include it,
     * too.
     */
    private ModSeq seen;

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
        this.view = service.view();
        this.accounts = accounts;
        this.accountId = service.id();
        this.rights = MailboxCodec.rights(opened.getRights());
        MailboxSnapshot stored = MailboxCodec.decode(opened.getSnapshot());
        this.snapshot = view.show(stored);
        this.mailbox = stored.status().id();
        this.claimsRecent = claimsRecent;
        this.channel = service.channel();
        this.calls = service.calls();
        this.changes = changes;
        this.searches = new GrpcSearch(accountId, mailbox, channel, calls, this::advance);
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
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setSince(since.value())
                        .setOwn(own.value())
                        .setAtLeast(atLeast.value())
                        .setClaimRecent(claimsRecent)
                        .build();
        SinceResponse response = calls.read(() -> changesStub().since(request));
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
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setSince(since.value())
                        .setUids(UidSetCodec.encode(uids))
                        .build();
        return UidSetCodec.decode(calls.read(() -> changesStub().vanished(request)).getUids());
    }

    @Override
    public void rows(UidSet uids, Consumer<MessageRows> chunk) {
        rowsChangedSince(ModSeq.ZERO, uids, chunk);
    }

    @Override
    public void rowsChangedSince(ModSeq since, UidSet uids, Consumer<MessageRows> chunk) {
        fetch(FetchRequest.newBuilder(), since, uids, (_, _) -> {}, chunk);
    }

    @Override
    public void rowsToRead(
            ModSeq since,
            UidSet uids,
            BiConsumer<EmailId, byte[]> small,
            Consumer<MessageRows> chunk) {
        fetch(FetchRequest.newBuilder().setContents(true), since, uids, small, chunk);
    }

    private void fetch(
            FetchRequest.Builder request,
            ModSeq since,
            UidSet uids,
            BiConsumer<EmailId, byte[]> small,
            Consumer<MessageRows> chunk) {
        request.setAccountId(accountId)
                .setMailboxId(mailbox.value())
                .setChangedSince(since.value())
                .setAtLeast(seen.value())
                .setColumns(true);
        List<UidSet> received = new ArrayList<>(List.of(UidSet.EMPTY));
        calls.stream(
                () -> {
                    UidSet rest = uids.minus(received.getLast());
                    return streams().fetch(request.setUids(UidSetCodec.encode(rest)).build());
                },
                response -> {
                    advance(NumberCodec.modSeq(response.getAt()));
                    for (FetchResponse.Content it : response.getContentsList()) {
                        small.accept(
                                view.toShown(NumberCodec.emailId(it.getEmailId())),
                                OctetsCodec.decode(it.getOctets()).shared());
                    }
                    MessageRows rows = view.show(rows(response));
                    if (!rows.isEmpty()) {
                        chunk.accept(rows);
                        received.set(0, UidSet.of(new Uid(1), rows.getLast().uid())); // ascending
                    }
                });
    }

    /** Nodes of earlier versions do not send columns. */
    private static MessageRows rows(FetchResponse response) {
        return response.hasColumns()
                ? ColumnCodec.decode(response.getColumns())
                : MessageRows.copyOf(RowCodec.decode(response.getRows()));
    }

    @Override
    public void describe(
            List<EmailId> emails, Set<MetaPart> parts, BiConsumer<EmailId, PartialMeta> each) {
        var request =
                DescribeRequest.newBuilder().setAccountId(accountId).setMailboxId(mailbox.value());
        MetaPartCodec.encode(parts, request);
        Set<EmailId> received = new HashSet<>();
        calls.stream(
                () -> {
                    request.clearEmailIds();
                    emails.stream()
                            .filter(email -> !received.contains(email))
                            .forEach(it -> request.addEmailIds(view.toStored(it).value()));
                    return streams().describe(request.build());
                },
                response ->
                        response.getDescriptionsList()
                                .forEach(it -> {
                                    EmailId email =
                                            view.toShown(NumberCodec.emailId(it.getEmailId()));
                                    each.accept(email, MetaCodec.decodeParts(it.getMeta()));
                                    received.add(email);
                                }));
    }

    @Override
    public void read(List<ContentRange> ranges, Pieces pieces) {
        var unread = new UnreadRanges(accountId, mailbox, view.toStored(ranges));
        calls.stream(
                () -> streams().read(unread.request()),
                response -> unread.accept(response, pieces));
    }

    @Override
    public StoreResult store(UidSet uids, FlagChange change, Optional<ModSeq> unchangedSince) {
        var request =
                StoreRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids))
                        .setChange(FlagCodec.encode(change));
        unchangedSince.ifPresent(since -> request.setUnchangedSince(since.value()));
        StoreResult result =
                calls.change(
                        request,
                        it -> ResultCodec.decode(stub().store(it.build())),
                        stored -> !stored.changed().isEmpty());
        advance(result.modSeq());
        return result;
    }

    @Override
    public ExpungeResult expunge(UidSet uids) {
        var request =
                ExpungeRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids));
        ExpungeResult result =
                calls.change(
                        request,
                        it -> ResultCodec.decode(stub().expunge(it.build())),
                        expunged -> !expunged.expunged().isEmpty());
        advance(result.modSeq());
        return result;
    }

    @Override
    public void remove(UidSet uids) {
        var request =
                RemoveRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUidValidity(NumberCodec.encode(snapshot.status().uidValidity()))
                        .setUids(UidSetCodec.encode(uids));
        var _ =
                calls.change(
                        request,
                        it ->
                                AccountCalls.atUpgradedNode(() ->
                                        Calls.within(
                                                        CallLimits.CALL,
                                                        MaildropsGrpc.newBlockingStub(channel))
                                                .remove(it.build())));
    }

    @Override
    public Uidls uidls() {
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
        return across(target)
                .map(it -> it.copy(uids))
                .orElseGet(() -> transfer(uids, target, it -> ResultCodec.decode(stub().copy(it))));
    }

    @Override
    public CopyResult move(UidSet uids, MailboxName target) {
        return across(target)
                .map(it -> it.move(uids))
                .orElseGet(() ->
                        transfer(uids, target, it -> ResultCodec.decode(stub().move(asMove(it)))));
    }

    /** COPY or MOVE within the account. */
    private CopyResult transfer(
            UidSet uids, MailboxName target, Function<CopyRequest, CopyResult> call) {
        var request =
                CopyRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids))
                        .setTarget(view.toStored(target).value());
        CopyResult result =
                calls.change(
                        request,
                        it -> call.apply(it.build()),
                        done -> !done.targetUids().isEmpty());
        advance(result.modSeq());
        return result;
    }

    /** Both requests have the same fields. */
    private static MoveRequest asMove(CopyRequest copy) {
        var move = MoveRequest.newBuilder();
        var type = MoveRequest.getDescriptor();
        copy.getAllFields()
                .forEach((field, value) ->
                        move.setField(type.findFieldByName(field.getName()), value));
        return move.build();
    }

    @Override
    public AppendSession replace(Uid uid, MailboxName target) {
        return across(target).map(it -> it.replace(uid)).orElseGet(() -> replaceHere(uid, target));
    }

    private AppendSession replaceHere(Uid uid, MailboxName target) {
        var start =
                AppendRequest.Start.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(IdCodec.encode(calls.nextOpId()))
                        .setMailbox(view.toStored(target).value())
                        .setReplaced(
                                AppendRequest.Replaced.newBuilder()
                                        .setMailboxId(mailbox.value())
                                        .setUid(NumberCodec.encode(uid)))
                        .build();
        return new GrpcAppend(account.id(), calls.append(channel, start));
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

    private MessagesBlockingStub stub() {
        return Calls.within(CallLimits.CALL, MessagesGrpc.newBlockingStub(channel));
    }

    private MessagesBlockingV2Stub streams() {
        return Calls.within(CallLimits.STREAM, MessagesGrpc.newBlockingV2Stub(channel));
    }

    private ChangesBlockingStub changesStub() {
        return Calls.within(CallLimits.CALL, ChangesGrpc.newBlockingStub(channel));
    }
}
