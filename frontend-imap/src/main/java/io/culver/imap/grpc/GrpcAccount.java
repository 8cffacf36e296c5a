package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.Account;
import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.AppendSession;
import io.culver.imap.store.OpenLogin;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.store.Subscription;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AccountNews;
import io.culver.model.AccountUse;
import io.culver.model.AnnotationName;
import io.culver.model.GroupName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.model.ModSeq;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.Quota;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchedMailbox;
import io.culver.model.SpecialUse;
import io.culver.model.login.Identity;
import io.culver.model.login.SessionEndReason;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.SearchCodec;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.CatchUp;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.mailbox.v1.OpenResponse;
import io.culver.proto.mailbox.v1.QuotaRequest;
import io.culver.proto.mailbox.v1.RenameRequest;
import io.culver.proto.mailbox.v1.SearchMailboxesRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.SubscribeRequest;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The account of a logged-in user, owned by a node of the mailbox service. */
final class GrpcAccount implements Account {

    private final GrantedLogin login;
    private final AccountView view;
    private final AccountCalls account;
    private final OwnOperations own;
    private final Calls calls;
    private final ChangeSubscriptions subscriptions;
    private final SharedChanges changes;

    /**
     * Calls the mailbox service for one session.
     *
     * @param channel routes each call to the account's node, with the grant of the login
     */
    GrpcAccount(
            GrantedLogin login,
            AccountView view,
            Channel channel,
            Calls calls,
            ChangeSubscriptions subscriptions,
            SharedChanges changes) {
        this.login = login;
        this.view = view;
        this.own = new OwnOperations(calls::nextOpId);
        this.calls = calls.with(isReadOnly() ? GrpcAccount::refuse : own::next);
        this.account = new AccountCalls(view, channel, this.calls);
        this.subscriptions = subscriptions;
        this.changes = changes;
    }

    /** Every change needs an operation id. */
    private static OpId refuse() {
        throw new MailException(MailError.PERMISSION_DENIED, "This login may only read");
    }

    @Override
    public Identity identity() {
        return login.identity();
    }

    @Override
    public boolean maySendAs(String address) {
        return new GrpcAcls(account).maySendAs(address);
    }

    @Override
    public AccountId id() {
        return view.use().account();
    }

    AccountUse use() {
        return view.use();
    }

    GrpcListing listing() {
        return new GrpcListing(account);
    }

    @Override
    public Set<GroupName> groups() {
        return listing().groups();
    }

    @Override
    public OpenLogin begin(String session, Consumer<SessionEndReason> onEnd) {
        return subscriptions.begin(login, session, onEnd);
    }

    @Override
    public Optional<NameForm> ownNameForm() {
        return new GrpcMetadata(account).nameForm();
    }

    @Override
    public List<ListedMailbox> mailboxes() {
        return listing().list().mailboxes();
    }

    @Override
    public OpenMailbox open(MailboxName name, boolean claimRecent) {
        return open(name, claimRecent, _ -> this);
    }

    /**
     * As {@link Account#open}.
     *
     * @param accounts finds the account that has a mailbox
     */
    OpenMailbox open(
            MailboxName name, boolean claimRecent, Function<MailboxName, GrpcAccount> accounts) {
        OpenRequest request =
                OpenRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(view.toStored(name).value())
                        .setClaimRecent(claimRecent)
                        .build();
        OpenResponse opened = calls.read(() -> account.mailboxes().open(request));
        return new GrpcMailbox(this, account, opened, claimRecent, changes, accounts);
    }

    @Override
    public MailboxStatus status(MailboxName name) {
        return new GrpcStatuses(account).of(name);
    }

    @Override
    public Map<MailboxName, MailboxStatus> statuses(List<MailboxName> names) {
        return new GrpcStatuses(account).of(names);
    }

    @Override
    public List<SearchedMailbox> search(
            SequencedMap<MailboxId, MailboxName> mailboxes, SearchCriteria criteria) {
        SearchMailboxesRequest request =
                SearchMailboxesRequest.newBuilder()
                        .setAccountId(account.id())
                        .addAllMailboxIds(
                                mailboxes.keySet().stream()
                                        .map(it -> view.toStored(it).value())
                                        .toList())
                        .setCriteria(CriteriaCodec.encode(view.toStored(criteria)))
                        .build();
        List<SearchedMailbox> searched = new ArrayList<>();
        calls.stream(
                () -> {
                    searched.clear();
                    return Calls.within(
                                    FrontendLimits.SEARCH,
                                    MessagesGrpc.newBlockingV2Stub(account.channel()))
                            .searchMailboxes(request);
                },
                response ->
                        response.getMailboxesList()
                                .forEach(it -> searched.add(view.show(SearchCodec.decode(it)))));
        return searched;
    }

    @Override
    public String quotaRoot(MailboxName mailbox) {
        return view.quotaRoot();
    }

    @Override
    public Quota quota(String root) {
        QuotaRequest request = QuotaRequest.newBuilder().setAccountId(account.id()).build();
        return QuotaCodec.decode(calls.read(() -> account.mailboxes().quota(request)));
    }

    @Override
    public MailboxId create(MailboxName name, Optional<SpecialUse> use) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(view.toStored(name).value())
                        .setUse(MailboxCodec.encode(use));
        return view.toShown(
                NumberCodec.mailboxId(
                        calls.change(request, it -> account.mailboxes().create(it.build()))
                                .getMailboxId()));
    }

    @Override
    public void delete(MailboxName name) {
        var request =
                DeleteRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(view.toStored(name).value());
        calls.change(request, it -> account.mailboxes().delete(it.build()));
    }

    @Override
    public void rename(MailboxName from, MailboxName to) {
        var request =
                RenameRequest.newBuilder()
                        .setAccountId(account.id())
                        .setFrom(view.toStored(from).value())
                        .setTo(view.toStored(to).value());
        calls.change(request, it -> account.mailboxes().rename(it.build()));
    }

    @Override
    public void subscribe(MailboxName name) {
        setSubscribed(name, true);
    }

    @Override
    public void unsubscribe(MailboxName name) {
        setSubscribed(name, false);
    }

    private void setSubscribed(MailboxName name, boolean isSubscribed) {
        var request =
                SubscribeRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(view.toStored(name).value())
                        .setSubscribed(isSubscribed);
        // The response does not say whether anything changed.
        calls.change(request, it -> account.mailboxes().subscribe(it.build()), _ -> false);
    }

    @Override
    public Map<AnnotationName, Octets> metadata(Optional<MailboxName> mailbox) {
        return new GrpcMetadata(account).of(mailbox);
    }

    @Override
    public Map<MailboxId, Map<AnnotationName, Octets>> metadataOfMailboxes() {
        return new GrpcMetadata(account).ofMailboxes();
    }

    @Override
    public void setMetadata(
            Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values) {
        new GrpcMetadata(account).set(mailbox, values);
    }

    @Override
    public Rights rights(MailboxName mailbox) {
        return new GrpcAcls(account).rights(mailbox);
    }

    @Override
    public String ownerOf(MailboxName mailbox) {
        return view.owner().orElseGet(() -> identity().user().value());
    }

    @Override
    public AccessControlList acl(MailboxName mailbox) {
        return new GrpcAcls(account).of(mailbox);
    }

    @Override
    public Optional<String> setAcl(MailboxName mailbox, String identifier, RightsChange change) {
        return new GrpcAcls(account).set(mailbox, ownerOf(mailbox), identifier, change);
    }

    @Override
    public AppendSession append(MailboxName target) {
        return append(target, Optional.empty(), _ -> {});
    }

    AppendSession append(
            MailboxName target, Optional<CatchUp> catchUp, Consumer<SinceResponse> onChanges) {
        var start =
                AppendRequest.Start.newBuilder()
                        .setAccountId(account.id())
                        .setOpId(IdCodec.encode(calls.nextOpId()))
                        .setMailbox(view.toStored(target).value());
        catchUp.ifPresent(start::setCatchUp);
        return new GrpcAppend(id(), calls.append(account.channel(), start.build()), onChanges);
    }

    @Override
    public Subscription watch(ModSeq since, Consumer<ModSeq> listener) {
        return subscriptions.subscribe(login, view.use(), since, listener);
    }

    @Override
    public AccountNews news(ModSeq since, ModSeq atLeast) {
        own.remember();
        return new GrpcNews(account, changes).since(since, atLeast);
    }

    @Override
    public List<Account> others() {
        return List.of();
    }

    @Override
    public boolean isOwn(OpId op) {
        return own.contains(op);
    }

    @Override
    public AccountEmails emails() {
        return new GrpcEmails(account);
    }
}
