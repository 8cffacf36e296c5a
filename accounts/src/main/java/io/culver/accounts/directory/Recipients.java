package io.culver.accounts.directory;

import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the account that gets the mail for an address. A user whom another system knows gets an
 * account with their first mail, unless an operator has deleted it.
 */
public final class Recipients {
    private static final Logger log = LoggerFactory.getLogger(Recipients.class);

    private final AccountDirectory directory;
    private final DeletedNames deleted;
    private final Accounts accounts;
    private final NameForms forms;
    private final IdentitySources sources;
    private final RecipientLookups lookups;
    private final GroupMembers members;
    private final Routes routes;
    private final SenderRule senderRule;
    private final Leavers leavers;
    private final Standings standings;
    private final EntryHolders holders;
    private volatile Doubt doubt = (_, _, _) -> false;

    /** What decides about an address besides the accounts. */
    public interface Routes {
        /** The group that has this address. */
        Optional<GroupName> group(LoginName address);

        /** The same, usually without a read. May miss an address of the last seconds. */
        Optional<GroupName> groupQuickly(LoginName address);

        /** Whether the domain of this name is suspended. Reads nothing. */
        boolean isSuspended(LoginName name);
    }

    /** Knows whether the store may lack accounts. */
    @FunctionalInterface
    public interface Doubt {
        /**
         * Whether mail to an address that no account has must wait.
         *
         * @param isCaught whether a catch-all would take it
         * @param isFormer whether a deleted account had the address; costs a read
         */
        boolean defers(LoginName address, boolean isCaught, BooleanSupplier isFormer);
    }

    public Recipients(
            AccountStore store,
            Accounts accounts,
            NameForms forms,
            IdentitySources sources,
            Routes routes,
            Clock clock) {
        this.routes = routes;
        this.members = new GroupMembers(store.directory(), accounts.groups(), forms);
        this.directory = store.directory();
        this.deleted = new DeletedNames(store);
        this.accounts = accounts;
        this.forms = forms;
        this.sources = sources;
        this.leavers = new Leavers(sources, store, clock);
        leavers.onGroups(accounts.sourceGroups()::take);
        this.standings = new Standings(directory, leavers, routes::isSuspended);
        var names = new LoginsByAccountId(store.registry(), directory, forms, clock);
        this.holders =
                new EntryHolders(
                        store.registry(), accounts, names, standings, sources.users().isPresent());
        this.lookups = new RecipientLookups(clock);
        this.senderRule = new SenderRule(this);
    }

    Optional<DirectoryEntry> entryOf(Recipient holder) {
        return directory
                .findQuickly(holder.user())
                .filter(it -> it.account().equals(holder.account()));
    }

    /** For the tables of Postfix, which asks for a {@linkplain FoldedNames folded name}. */
    public Optional<Recipient> findTwin(LoginName address) {
        return FoldedNames.twinsOf(address).stream().flatMap(it -> named(it).stream()).findFirst();
    }

    public Leavers leavers() {
        return leavers;
    }

    public Standings standings() {
        return standings;
    }

    public EntryHolders holders() {
        return holders;
    }

    public SenderRule senderRule() {
        return senderRule;
    }

    /** The account that has this name, with or without its detail. */
    Optional<Recipient> named(LoginName address) {
        return find(address, directory::findQuickly);
    }

    public void doubtBy(Doubt other) {
        doubt = other;
    }

    /**
     * Fails with {@code LIMIT}, which makes the MTA try again, if the address may be that of an
     * account which the store lacks.
     *
     * @param found who would get its mail
     */
    public void requireCertain(LoginName address, Optional<Recipient> found) {
        if (found.map(Recipient::isCatchAll).orElse(true)
                && !NewNames.isCatchAll(address)
                && doubt.defers(
                        withoutDetail(address).orElse(address),
                        found.isPresent(),
                        () -> wasDeleted(address))) {
            throw Cause.DOUBTFUL_RECIPIENT.refusal();
        }
    }

    /** Whether an account or a group has this address. Asks no other system. */
    public boolean isKnown(LoginName address) {
        return named(address).isPresent() || routes.groupQuickly(address).isPresent();
    }

    /**
     * Empty only if it is certain that nobody has the address. Fails with {@code LIMIT} if no
     * account has it and the other system cannot be asked now; names of accounts are still found
     * then.
     */
    public Optional<Recipient> find(LoginName address) {
        return find(address, true);
    }

    /**
     * As {@link #find(LoginName)}.
     *
     * @param isForDelivery then a group's address fails with {@code LIMIT}, so that its mail waits
     *     until the MTA expands it
     */
    public Optional<Recipient> find(LoginName address, boolean isForDelivery) {
        if (NewNames.isCatchAll(address)) {
            return Optional.empty();
        }
        Optional<Recipient> named = named(address);
        if (named.isPresent()) {
            return named;
        }
        Optional<GroupName> group = routes.group(withoutDetail(address).orElse(address));
        if (group.isEmpty()) {
            return sources.users()
                    .flatMap(users -> lookUp(address, users))
                    .or(() -> catchAll(address));
        }
        if (isForDelivery && !members.addresses(group.get(), address).isEmpty()) {
            throw new MailException(
                    MailError.LIMIT,
                    "The MTA has not expanded this address of a group; it needs the table groups");
        }
        return Optional.empty();
    }

    /**
     * The addresses of the users who get the mail for a group's address; none for any other
     * address. The name of an account is never expanded, so no result leads to a further one. Fails
     * with {@code LIMIT} if the mail must wait.
     */
    public List<LoginName> expand(LoginName address) {
        return routes.groupQuickly(withoutDetail(address).orElse(address))
                .filter(_ -> named(address).isEmpty())
                .map(group -> members.addresses(group, address))
                .orElse(List.of());
    }

    /** Whether the domain of the address or of its account is suspended. */
    public boolean isSuspended(LoginName address, Recipient recipient) {
        return routes.isSuspended(address) || routes.isSuspended(recipient.user());
    }

    /** The mail of a deleted account was not meant for the catch-all, and its user may return. */
    private Optional<Recipient> catchAll(LoginName address) {
        return forms.domainOf(address)
                .map(it -> "@" + it)
                .filter(it -> it.length() <= LoginName.MAX_LENGTH)
                .flatMap(it -> directory.findQuickly(new LoginName(it)))
                .filter(_ -> !wasDeleted(address))
                .map(entry -> new Recipient(entry.account(), entry.login(), "", true));
    }

    private boolean wasDeleted(LoginName address) {
        return deleted.isRecorded(
                Stream.concat(Stream.of(address), withoutDetail(address).stream())
                        .flatMap(it -> forms.of(it).stream())
                        .toList());
    }

    private static Optional<LoginName> withoutDetail(LoginName address) {
        String text = address.value();
        int plus = text.indexOf('+');
        int end = endOfLocalPart(text);
        return plus <= 0 || plus >= end
                ? Optional.empty()
                : Optional.of(new LoginName(text.substring(0, plus) + text.substring(end)));
    }

    private static int endOfLocalPart(String address) {
        int domain = address.lastIndexOf('@');
        return domain < 0 ? address.length() : domain;
    }

    /**
     * The account with this name, or else the one with the name before the detail, as in {@code
     * alice+lists@example.org}. RFC 5233 §1
     */
    private static Optional<Recipient> find(
            LoginName address, Function<LoginName, Optional<DirectoryEntry>> entries) {
        String text = address.value();
        return entries.apply(address)
                .map(entry -> new Recipient(entry.account(), entry.login(), ""))
                .or(() ->
                        withoutDetail(address)
                                .flatMap(entries)
                                .map(entry ->
                                        new Recipient(
                                                entry.account(),
                                                entry.login(),
                                                text.substring(
                                                        text.indexOf('+') + 1,
                                                        endOfLocalPart(text)))));
    }

    private Optional<Recipient> lookUp(LoginName address, IdentitySources.Users users) {
        try {
            return lookups.run(
                    () -> find(address, name -> users.find(name).flatMap(this::account)));
        } catch (MailException failure) {
            if (failure.error() != MailError.UNAVAILABLE) {
                log.atWarn()
                        .addKeyValue("recipient", address)
                        .addKeyValue("reason", failure.getMessage())
                        .log(
                                "No account can be made for a user of the directory; their mail waits");
            }
            throw new MailException(
                    MailError.LIMIT, failure.reason(), String.valueOf(failure.getMessage()));
        }
    }

    private Optional<DirectoryEntry> account(LoginName login) {
        Optional<DirectoryEntry> known = directory.findQuickly(login);
        if (known.isPresent()) {
            return known;
        }
        // If the directory fails now, the mail waits, and no account is left without its link.
        Set<IdentitySources.Entry> person = sources.passwords().entries(Set.of(login));
        Optional<DirectoryEntry> renamed =
                holders.follow(login, IdentitySources.Entry.idsOf(person));
        if (renamed.isPresent() || deleted.containsAny(forms.of(login))) {
            return renamed;
        }
        DirectoryEntry entry = accounts.findOrAdd(login);
        leavers.link(entry.account(), person);
        holders.note(entry);
        log.atInfo()
                .addKeyValue("user", login)
                .addKeyValue("account", entry.account())
                .log("Account added for its first mail");
        return Optional.of(entry);
    }

    /**
     * Whether a name of an account is an alias that an account has had before, such as a leaver's
     * address.
     */
    public boolean isInheritedAlias(DirectoryEntry account, LoginName name) {
        List<LoginName> all = forms.of(name);
        return !all.contains(account.login())
                && (deleted.isRecorded(all) || accounts.wasGivenUp(all));
    }
}
