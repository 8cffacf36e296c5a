package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.Account;
import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.AppendSession;
import io.culver.imap.store.MailboxNamespace;
import io.culver.imap.store.OpenLogin;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.store.Subscription;
import io.culver.model.AccessControlList;
import io.culver.model.AccountNews;
import io.culver.model.AnnotationName;
import io.culver.model.GroupName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxBranch;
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
import io.culver.runtime.Parallel;
import io.opentelemetry.context.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's own account, together with the mailboxes that others share with them. Names decide which
 * account a call is for. Subscriptions to any mailbox are in the user's own account.
 */
final class JoinedAccount implements Account {
    private final GrpcAccount own;

    /** The text of the form of names, if the login has returned it; empty for none. */
    private final Optional<String> nameForm;

    private final Function<AccountView, GrpcAccount> others;

    /** Those that were opened for notifications, which must know the session's own changes. */
    private final Map<AccountView, GrpcAccount> notified = new HashMap<>();

    /** The accounts of others that were found last. They check the user's rights themselves. */
    private List<AccountView> owners = List.of();

    /** Those of them that the last list of mailboxes has needed. */
    private List<AccountView> listed = List.of();

    /**
     * @param others opens the account of another user
     */
    JoinedAccount(
            GrpcAccount own, Optional<String> nameForm, Function<AccountView, GrpcAccount> others) {
        this.own = own;
        this.nameForm = nameForm;
        this.others =
                view -> {
                    GrpcAccount open = notified.get(view);
                    return open == null ? others.apply(view) : open;
                };
    }

    /** The account that has this mailbox. */
    private GrpcAccount of(MailboxName name) {
        return other(name).orElse(own);
    }

    private Optional<GrpcAccount> other(MailboxName name) {
        return MailboxNamespace.of(name) == MailboxNamespace.PERSONAL
                ? Optional.empty()
                : other(it -> it.contains(name));
    }

    private Optional<GrpcAccount> other(Predicate<AccountView> wanted) {
        if (owners.stream().noneMatch(wanted)) {
            owners = own.listing().owners();
        }
        return owners.stream().filter(wanted).findFirst().map(others);
    }

    /**
     * The account for a new mailbox. The user's own has none with names of others, or what they put
     * there would seem to be shared.
     */
    private GrpcAccount ofNew(MailboxName name) {
        return switch (MailboxNamespace.of(name)) {
            case PERSONAL -> own;
            case OTHER_USERS -> other(name).orElseThrow(JoinedAccount::refusal);
            case SHARED ->
                    other(name)
                            .or(() -> hasOwnShared() ? Optional.of(own) : Optional.empty())
                            .orElseThrow(JoinedAccount::refusal);
        };
    }

    /** Users may have had mailboxes with such names before this namespace existed. */
    private boolean hasOwnShared() {
        return own.mailboxes().stream()
                .filter(it -> it.id().isPresent())
                .anyMatch(it -> MailboxNamespace.of(it.name()) == MailboxNamespace.SHARED);
    }

    private static MailException refusal() {
        return new MailException(MailError.PERMISSION_DENIED, "The name is not the user's own");
    }

    @Override
    public boolean maySendAs(String address) {
        return own.maySendAs(address);
    }

    @Override
    public Identity identity() {
        return own.identity();
    }

    @Override
    public OpenLogin begin(String session, Consumer<SessionEndReason> onEnd) {
        return own.begin(session, onEnd);
    }

    @Override
    public Optional<NameForm> ownNameForm() {
        return nameForm.isPresent()
                ? nameForm.filter(it -> !it.isEmpty()).map(NameForm::parse)
                : own.ownNameForm();
    }

    @Override
    public List<ListedMailbox> mailboxes() {
        return mailboxes(_ -> true);
    }

    @Override
    public List<ListedMailbox> mailboxes(Predicate<MailboxName> isNeeded) {
        return mailboxes(isNeeded, List.of());
    }

    @Override
    public List<ListedMailbox> mailboxes(
            Predicate<MailboxName> isNeeded, List<MailboxBranch> branches) {
        GrpcListing.Result mine = own.listing().list(branches);
        owners = mine.owners();
        listed =
                owners.stream()
                        .filter(it -> it.root().filter(isNeeded).isPresent())
                        .filter(it ->
                                branches.isEmpty() || !it.toStoredBranches(branches).isEmpty())
                        .toList();
        if (listed.isEmpty()) {
            return mine.mailboxes();
        }
        Map<MailboxName, ListedMailbox> all = new TreeMap<>();
        mine.mailboxes().forEach(it -> all.put(it.name(), it));
        List<AccountView> elsewhere = new ArrayList<>();
        Consumer<ListedMailbox> add = it -> all.merge(it.name(), it, JoinedAccount::merge);
        for (AccountView owner : listed) {
            List<ListedMailbox> shared = mine.shared().get(owner);
            if (shared == null) {
                elsewhere.add(owner);
            } else {
                shared.forEach(add);
            }
        }
        readAtOnce(elsewhere, it -> sharedBy(it, branches)).forEach(it -> it.forEach(add));
        return List.copyOf(all.values());
    }

    private List<ListedMailbox> sharedBy(AccountView owner, List<MailboxBranch> branches) {
        List<MailboxBranch> stored = owner.toStoredBranches(branches);
        return ofOther(others.apply(owner), it -> it.listing().list(stored).mailboxes())
                .orElse(List.of());
    }

    /** Reads something of the accounts of others that were listed last. */
    private <T> List<T> ofOthers(Function<GrpcAccount, T> read) {
        return readAtOnce(listed, it -> ofOther(others.apply(it), read))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Reads several accounts at the same time, in the trace of the command. */
    static <T, R> Stream<R> readAtOnce(Collection<T> accounts, Function<T, R> read) {
        if (accounts.size() <= 1) { // most users: another thread would cost time
            return accounts.stream().map(read);
        }
        Function<T, R> traced = Context.current().wrapFunction(read);
        return accounts.stream().gather(Parallel.mapping(FrontendLimits.ACCOUNTS_AT_ONCE, traced));
    }

    /**
     * Empty if the account was deleted. A damaged one is refused, as programs delete the folders
     * that a list lacks.
     */
    private static <T> Optional<T> ofOther(GrpcAccount account, Function<GrpcAccount, T> read) {
        try {
            return Optional.of(read.apply(account));
        } catch (MailException refusal) {
            if (refusal.error() == MailError.CORRUPTION) {
                throw new MailException(
                        MailError.UNAVAILABLE, "An account that shares mailboxes is damaged");
            }
            refusal.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return Optional.empty();
        }
    }

    /** A shared mailbox, and what the user's own account has of that name: a subscription. */
    private static ListedMailbox merge(ListedMailbox mine, ListedMailbox shared) {
        return mine.id().isPresent()
                ? mine
                : new ListedMailbox(
                        shared.name(),
                        shared.id(),
                        shared.use(),
                        mine.isSubscribed(),
                        shared.rights());
    }

    @Override
    public OpenMailbox open(MailboxName name, boolean claimRecent) {
        return of(name).open(name, claimRecent, this::of);
    }

    @Override
    public MailboxStatus status(MailboxName name) {
        return of(name).status(name);
    }

    @Override
    public Map<MailboxName, MailboxStatus> statuses(List<MailboxName> names) {
        Map<Optional<AccountView>, List<MailboxName>> byOwner =
                names.stream().collect(Collectors.groupingBy(this::listedOwnerOf));
        Map<MailboxName, MailboxStatus> all = new HashMap<>();
        readAtOnce(
                        byOwner.entrySet(),
                        it -> it.getKey().map(others).orElse(own).statuses(it.getValue()))
                .forEach(all::putAll);
        return all;
    }

    @Override
    public List<SearchedMailbox> search(
            SequencedMap<MailboxId, MailboxName> mailboxes, SearchCriteria criteria) {
        Map<Optional<AccountView>, SequencedMap<MailboxId, MailboxName>> byOwner =
                new LinkedHashMap<>();
        mailboxes.forEach((id, name) ->
                byOwner.computeIfAbsent(listedOwnerOf(name), _ -> new LinkedHashMap<>())
                        .put(id, name));
        List<SearchedMailbox> searched = new ArrayList<>();
        byOwner.forEach((owner, some) ->
                searched.addAll(owner.map(others).orElse(own).search(some, criteria)));
        return searched;
    }

    private Optional<AccountView> listedOwnerOf(MailboxName name) {
        return MailboxNamespace.of(name) == MailboxNamespace.PERSONAL
                ? Optional.empty()
                : owners.stream().filter(it -> it.contains(name)).findFirst();
    }

    @Override
    public String quotaRoot(MailboxName mailbox) {
        return of(mailbox).quotaRoot(mailbox);
    }

    @Override
    public Quota quota(String root) {
        GrpcAccount account =
                root.equals(own.quotaRoot(MailboxName.INBOX))
                        ? own
                        : other(it -> it.quotaRoot().equals(root))
                                .orElseThrow(() ->
                                        new MailException(
                                                MailError.NO_SUCH_ACCOUNT, "No such quota root"));
        return account.quota(root);
    }

    @Override
    public MailboxId create(MailboxName name, Optional<SpecialUse> use) {
        return ofNew(name).create(name, use);
    }

    @Override
    public void delete(MailboxName name) {
        of(name).delete(name);
    }

    @Override
    public void rename(MailboxName from, MailboxName to) {
        GrpcAccount account = of(from);
        if (!account.id().equals(ofNew(to).id())) {
            throw new MailException(MailError.CANNOT, "The new name is in another account");
        }
        account.rename(from, to);
    }

    @Override
    public void subscribe(MailboxName name) {
        own.subscribe(name);
    }

    @Override
    public void unsubscribe(MailboxName name) {
        own.unsubscribe(name);
    }

    @Override
    public Map<AnnotationName, Octets> metadata(Optional<MailboxName> mailbox) {
        return mailbox.map(this::of).orElse(own).metadata(mailbox);
    }

    @Override
    public Map<MailboxId, Map<AnnotationName, Octets>> metadataOfMailboxes() {
        Map<MailboxId, Map<AnnotationName, Octets>> all = new HashMap<>(own.metadataOfMailboxes());
        ofOthers(GrpcAccount::metadataOfMailboxes).forEach(all::putAll);
        return all;
    }

    @Override
    public void setMetadata(
            Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values) {
        mailbox.map(this::of).orElse(own).setMetadata(mailbox, values);
    }

    @Override
    public Rights rights(MailboxName mailbox) {
        return of(mailbox).rights(mailbox);
    }

    @Override
    public Set<GroupName> groups() {
        return own.groups();
    }

    @Override
    public String ownerOf(MailboxName mailbox) {
        return of(mailbox).ownerOf(mailbox);
    }

    @Override
    public AccessControlList acl(MailboxName mailbox) {
        return of(mailbox).acl(mailbox);
    }

    @Override
    public Optional<String> setAcl(MailboxName mailbox, String identifier, RightsChange change) {
        return of(mailbox).setAcl(mailbox, identifier, change);
    }

    @Override
    public AppendSession append(MailboxName target) {
        return of(target).append(target);
    }

    @Override
    public Subscription watch(ModSeq since, Consumer<ModSeq> listener) {
        return own.watch(since, listener);
    }

    @Override
    public AccountNews news(ModSeq since, ModSeq atLeast) {
        return own.news(since, atLeast);
    }

    @Override
    public List<Account> others() {
        owners = own.listing().owners();
        owners.forEach(it -> notified.put(it, others.apply(it)));
        return owners.stream().<Account>map(others).toList();
    }

    @Override
    public boolean isOwn(OpId op) {
        return own.isOwn(op) || notified.values().stream().anyMatch(it -> it.isOwn(op));
    }

    @Override
    public AccountEmails emails() {
        return own.emails();
    }
}
