package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.EmailChanges;
import io.culver.imap.store.IndexWait;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.store.UserServices;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MetaPart;
import io.culver.model.PartialMeta;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import io.culver.proto.EmailCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.EmailChangesRequest;
import io.culver.proto.mailbox.v1.EmailChangesResponse;
import io.culver.proto.mailbox.v1.EmailMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailMailboxesResponse;
import io.culver.proto.mailbox.v1.EmailSelection;
import io.culver.proto.mailbox.v1.EmailStateRequest;
import io.culver.proto.mailbox.v1.EmailStateResponse;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.GetEmailsRequest;
import io.culver.proto.mailbox.v1.GetEmailsResponse;
import io.culver.proto.mailbox.v1.QueryChangesRequest;
import io.culver.proto.mailbox.v1.QueryChangesResponse;
import io.culver.proto.mailbox.v1.QueryEmailsRequest;
import io.culver.proto.mailbox.v1.QueryEmailsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Calls the service Emails, and translates between stored ids and those that the user sees. */
final class GrpcEmails implements AccountEmails {
    /** Stands for an id of another account. */
    private static final long FOREIGN = Long.MAX_VALUE;

    private final AccountCalls account;
    private final AccountView view;
    private Optional<EmailState> state = Optional.empty();

    GrpcEmails(AccountCalls account) {
        this.account = account;
        view = account.view();
    }

    private <T> T call(
            Duration time,
            Function<EmailsGrpc.EmailsBlockingStub, T> call,
            Function<T, String> stateOf) {
        T response =
                account.calls()
                        .read(() ->
                                call.apply(
                                        Calls.within(
                                                time,
                                                EmailsGrpc.newBlockingStub(account.channel()))));
        state = Optional.of(EmailState.parse(stateOf.apply(response)));
        return response;
    }

    private <T> T search(
            Function<EmailsGrpc.EmailsBlockingStub, T> call, Function<T, String> stateOf) {
        return IndexWait.of(() -> call(FrontendLimits.SEARCH, call, stateOf));
    }

    @Override
    public EmailState state() {
        if (state.isEmpty()) {
            var _ = refresh(Optional.empty());
        }
        return state.orElseThrow();
    }

    private long at() {
        return state().seq().value();
    }

    @Override
    public AccountEmails.News refresh(Optional<EmailState> since) {
        var request =
                EmailStateRequest.newBuilder()
                        .setAccountId(account.id())
                        .setSince(since.map(it -> it.seq().value()).orElse(0L))
                        .setSinceState(since.map(EmailState::toString).orElse(""))
                        .build();
        EmailStateResponse now =
                call(CallLimits.CALL, it -> it.state(request), EmailStateResponse::getState);
        return new AccountEmails.News(
                now.getMayHaveNew(), now.getMayHaveSettings(), now.getHasOnlyUnseen());
    }

    @Override
    public EmailChanges change(Optional<String> ifInState) {
        return new GrpcEmailChanges(account, this, ifInState);
    }

    @Override
    public UserServices user() {
        return new GrpcUserServices(account);
    }

    /** Absent after a change with an unknown outcome: the next call then reads the state. */
    void setState(Optional<EmailState> reached) {
        state = reached;
    }

    @Override
    public List<EmailMailbox> mailboxes(boolean withCounts) {
        var request =
                EmailMailboxesRequest.newBuilder()
                        .setAccountId(account.id())
                        .setAt(at())
                        .setCounts(withCounts)
                        .build();
        return call(
                        FrontendLimits.SEARCH,
                        it -> it.mailboxes(request),
                        EmailMailboxesResponse::getState)
                .getMailboxesList()
                .stream()
                .map(this::decode)
                .toList();
    }

    @Override
    public String prefix() {
        return view.prefix();
    }

    @Override
    public List<MailboxName> otherSubscriptions() {
        return new GrpcListing(account)
                .list().mailboxes().stream()
                        .filter(it -> it.id().isEmpty() && it.isSubscribed())
                        .map(ListedMailbox::name)
                        .toList();
    }

    private EmailMailbox decode(EmailMailboxesResponse.Counted it) {
        ListedMailbox listed = MailboxCodec.decode(it.getListed());
        return new EmailMailbox(
                new ListedMailbox(
                        listed.name(),
                        listed.id().map(view::toShown),
                        listed.use(),
                        listed.isSubscribed(),
                        listed.rights()),
                Optional.of(it.getParentId()).filter(id -> id != 0).map(this::mailbox),
                it.getSortOrder(),
                new EmailMailbox.Counts(
                        it.getEmails(),
                        it.getUnreadEmails(),
                        it.getThreads(),
                        it.getUnreadThreads()));
    }

    private EmailRow decode(GetEmailsResponse.Row it) {
        return new EmailRow(
                email(it.getEmailId()),
                new ThreadId(it.getThreadId()),
                it.getMailboxIdsList().stream().map(this::mailbox).toList(),
                FlagCodec.decode(it.getKeywords()),
                it.getOctets(),
                it.getReceivedSecond());
    }

    @Override
    public void emails(List<EmailId> ids, Consumer<EmailRow> each) {
        get(ids.stream().map(this::stored).toList(), GetEmailsRequest.newBuilder(), each);
    }

    @Override
    public void toAttach(EmailId id, Consumer<EmailRow> found) {
        get(List.of(stored(id)), GetEmailsRequest.newBuilder().setAttaching(true), found);
    }

    @Override
    public void threads(List<ThreadId> ids, Consumer<EmailRow> each) {
        get(
                ids.stream().map(ThreadId::value).toList(),
                GetEmailsRequest.newBuilder().setThreads(true),
                each);
    }

    private void get(List<Long> ids, GetEmailsRequest.Builder kind, Consumer<EmailRow> each) {
        var request = kind.setAccountId(account.id()).setAt(at()).addAllIds(ids).build();

        if (ids.isEmpty()) {
            return;
        }
        var last = new AtomicLong();
        account.calls().stream(
                () ->
                        Calls.within(
                                        CallLimits.STREAM,
                                        EmailsGrpc.newBlockingV2Stub(account.channel()))
                                .get(request),
                response -> {
                    if (last.get() == 0) { // after a retry, the earlier state holds for all
                        state = Optional.of(EmailState.parse(response.getState()));
                    }
                    for (GetEmailsResponse.Row it : response.getEmailsList()) {
                        if (it.getEmailId() > last.get()) {
                            last.set(it.getEmailId());
                            each.accept(decode(it));
                        }
                    }
                });
    }

    @Override
    public EmailQuery.Page query(EmailQuery query, EmailQuery.Window window) {
        var request =
                QueryEmailsRequest.newBuilder()
                        .setAccountId(account.id())
                        .setAt(at())
                        .setQuery(encode(query))
                        .setAnchor(window.anchor().map(this::stored).orElse(0L))
                        .setOffset(window.offset())
                        .setLimit(window.limit())
                        .build();
        QueryEmailsResponse page = search(it -> it.query(request), QueryEmailsResponse::getState);
        return new EmailQuery.Page(
                page.getPosition(),
                page.getTotal(),
                page.getEmailIdsList().stream().map(this::email).toList());
    }

    @Override
    public EmailQuery.Splices queryChanges(EmailQuery query, String since, int most) {
        var request =
                QueryChangesRequest.newBuilder()
                        .setAccountId(account.id())
                        .setAt(at())
                        .setQuery(encode(query))
                        .setSince(since)
                        .setMost(most)
                        .build();
        QueryChangesResponse changes =
                search(it -> it.queryChanges(request), QueryChangesResponse::getState);
        return new EmailQuery.Splices(
                changes.getTotal(),
                changes.getRemovedList().stream().map(this::email).toList(),
                changes.getAddedMap().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, it -> email(it.getValue()))));
    }

    @Override
    public ObjectChanges changes(ObjectChanges.Type type, String since, int most) {
        if (since.equals(state().toString())) {
            return new ObjectChanges(since, List.of(), List.of(), List.of(), true);
        }
        var request =
                EmailChangesRequest.newBuilder()
                        .setAccountId(account.id())
                        .setAt(at())
                        .setType(type.name())
                        .setSince(since)
                        .setMost(most)
                        .build();
        EmailChangesResponse changes =
                call(
                        FrontendLimits.SEARCH,
                        it -> it.changes(request),
                        EmailChangesResponse::getState);
        return new ObjectChanges(
                changes.getReached(),
                shown(type, changes.getCreatedList()),
                shown(type, changes.getUpdatedList()),
                shown(type, changes.getDestroyedList()),
                changes.getOnlyCounts());
    }

    private List<Long> shown(ObjectChanges.Type type, List<Long> ids) {
        return switch (type) {
            case MAILBOX -> ids.stream().map(it -> mailbox(it).value()).toList();
            case EMAIL -> ids.stream().map(it -> email(it).value()).toList();
            case THREAD -> ids;
        };
    }

    @Override
    public void describe(
            MailboxId mailbox,
            List<EmailId> emails,
            Set<MetaPart> parts,
            BiConsumer<EmailId, PartialMeta> each) {
        reads(mailbox).describe(emails, parts, each);
    }

    @Override
    public void read(MailboxId mailbox, List<ContentRange> ranges, OpenMailbox.Pieces pieces) {
        reads(mailbox).read(ranges, pieces);
    }

    private GrpcMessageReads reads(MailboxId mailbox) {
        return new GrpcMessageReads(account, view.toStored(mailbox), _ -> {});
    }

    private MailboxId mailbox(long stored) {
        return view.toShown(NumberCodec.mailboxId(stored));
    }

    private EmailId email(long stored) {
        return view.toShown(NumberCodec.emailId(stored));
    }

    long stored(MailboxId shown) {
        return orForeign(() -> view.toStored(shown).value());
    }

    long stored(EmailId shown) {
        return orForeign(() -> view.toStored(shown).value());
    }

    private EmailSelection encode(EmailQuery query) {
        return EmailCodec.encode(query, it -> stored(new MailboxId(it)));
    }

    /** A client can name the id that would be stored as 0. */
    private static long orForeign(LongSupplier stored) {
        try {
            return stored.getAsLong();
        } catch (IllegalArgumentException _) {
            return FOREIGN;
        }
    }

    @Override
    public EmailId storedId(EmailId shown) {
        return new EmailId(stored(shown));
    }
}
