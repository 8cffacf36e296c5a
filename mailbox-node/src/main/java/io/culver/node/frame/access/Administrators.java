package io.culver.node.frame.access;

import io.culver.accounts.standing.Standing;
import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.time.ClockHistory;
import io.culver.node.frame.api.ListIndex;
import io.culver.node.frame.api.Suspension;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The administrators with their tokens. */
public final class Administrators {
    /** Leads from an account to its administrator, whose row must name the account, too. */
    public record Link(LoginName administrator) {}

    private final Table<Administrator> rows;
    private final Table<Link> links;
    private final Registry registry;
    private final AdministratorAccounts accounts;
    private final ListIndex index;
    private final Clock clock;
    private final RandomGenerator random;
    private volatile Suspension suspension = Suspension.NONE;
    private volatile Runnable beforeOfficer = () -> {};

    Administrators(
            Registry registry,
            AdministratorAccounts accounts,
            Clock clock,
            RandomGenerator random) {
        this.accounts = accounts;
        this.registry = registry;
        this.index = new ListIndex("administrator-index", registry, this::fillIndex);
        this.rows = new Table<>(registry, AccessSections.ADMINISTRATORS.at(), Administrator.class);
        this.links = new Table<>(registry, AccessSections.LINKED_ACCOUNTS.at(), Link.class);
        this.clock = clock;
        this.random = random;
    }

    /** Returns the token. Fails with {@code ALREADY_EXISTS}. */
    Secret add(AddAdministrator wanted, Optional<AccountId> account, Chain maker) {
        Token token = Token.random(false, keyFor(wanted.name(), account).value(), random);
        add(wanted, account, maker, token.hash());
        return token.text();
    }

    void add(AddAdministrator wanted, Optional<AccountId> account, Chain maker, String tokenHash) {
        requireFuture(wanted.expires());
        LoginName key = keyFor(wanted.name(), account);
        if (find(key).isPresent() || account.flatMap(this::of).isPresent()) {
            throw exists(wanted.name());
        }
        var added =
                new Administrator(
                        key,
                        HexFormat.of().toHexDigits(random.nextLong()),
                        wanted.domains(),
                        wanted.support(),
                        wanted.readOnly(),
                        wanted.expires(),
                        account.map(AccountId::toString),
                        tokenHash,
                        wanted.isWithoutContent(),
                        wanted.rights(),
                        wanted.networks(),
                        maker.asMaker());
        maker.requireMayPassOn(added.rights());
        if (!tokenHash.equals(Administrator.NO_TOKEN)) {
            requireGoodStanding(added);
        }
        if (added.isOfficer()) {
            beforeOfficer.run();
        }
        suspension.exempt(secretOf(added));
        store(added);
    }

    /**
     * The name itself, unless the row of a renamed administrator has it. Then the account's id
     * stands in, in the same domain.
     */
    private LoginName keyFor(LoginName name, Optional<AccountId> account) {
        Optional<LoginName> renamed = find(name).map(this::nameOf).filter(it -> !it.equals(name));
        if (renamed.isEmpty()) {
            return name;
        }
        if (account.isEmpty()) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "the administrator %s was added as %s: choose another name"
                            .formatted(renamed.get(), name));
        }
        return new LoginName(
                account.get() + DomainName.of(name).map(it -> "@" + it.value()).orElse(""));
    }

    /** A new token would be refused at its first use. */
    private void requireGoodStanding(Administrator it) {
        refusalOf(it)
                .ifPresent(cause -> {
                    throw new MailException(
                            MailError.CANNOT, cause + ", so the token would not work");
                });
    }

    /** Why the account keeps its administrator from having any rights. */
    Optional<String> refusalOf(Administrator it) {
        Optional<String> state =
                switch (accounts.standingOf(it)) {
                    case GOOD -> Optional.empty();
                    case SUSPENDED -> Optional.of("is in a suspended domain");
                    case LEFT -> Optional.of("is not in the LDAP directory");
                    case DISABLED -> Optional.of("is disabled");
                    case DELETED -> Optional.of("is deleted");
                };
        return state.map(text -> "the administrator's account " + text);
    }

    /** To be called before the node serves. */
    public void suspendBy(Suspension other) {
        suspension = other;
    }

    /** Sets what can refuse a new administrator with the right {@code holds}. */
    public void beforeAddingOfficer(Runnable check) {
        beforeOfficer = check;
    }

    boolean isSuspended(Administrator it) {
        return suspension.covers(secretOf(it));
    }

    /** With the id, as appointed support has no token. */
    private static String secretOf(Administrator it) {
        return it.id() + " " + it.tokenHash();
    }

    /**
     * Adds the row with its link and its entries in the index. Fails with {@code ALREADY_EXISTS}.
     */
    private void store(Administrator added) {
        LoginName name = added.name();
        added.account().ifPresent(it -> links.put(it, new Link(name)));
        addToIndex(added);
        if (!rows.add(name.value(), added)) {
            deleteFromIndex(added);
            throw exists(name);
        }
    }

    private static MailException exists(LoginName name) {
        return new MailException(
                MailError.ALREADY_EXISTS,
                name + " is an administrator already: renew gives a new token");
    }

    /**
     * Replaces the token and its end. The caller gets the token, so it must not outlast their
     * rights. Fails with {@code NO_SUCH_ACCOUNT}, {@code CANNOT} or {@code PERMISSION_DENIED}.
     */
    Secret renew(LoginName name, Optional<Instant> expires, Chain caller) {
        requireFuture(expires);
        Administrator found = named(name).orElseThrow(() -> unknown(name));
        requireGoodStanding(found);
        Token token = Token.random(false, found.name().value(), random);
        Administrator stored =
                rows.update(
                                found.name().value(),
                                row -> row.map(it -> renewed(it, token, expires, caller)))
                        .orElseThrow(() -> unknown(name));
        suspension.exempt(secretOf(stored));
        return token.text();
    }

    private Administrator renewed(
            Administrator before, Token token, Optional<Instant> expires, Chain caller) {
        if (caller.isOf(before)) {
            Optional<Instant> end =
                    Stream.concat(expires.stream(), before.expires().stream())
                            .min(Comparator.naturalOrder());
            return before.with(token.hash(), end);
        }
        requireIndependent(caller, before);
        caller.requireMayPassOn(before.rights());
        Administrator next = before.with(token.hash(), expires);
        Chain chain = chainOf(next);
        boolean endsWithCaller = caller.holder().map(chain::dependsOn).orElse(true);
        return endsWithCaller && holds(chain) ? next : next.madeBy(caller.asMaker());
    }

    static void requireIndependent(Chain caller, Administrator other) {
        if (caller.dependsOn(other)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "your own rights come from " + other.name() + ": ask the operator");
        }
    }

    static MailException unknown(LoginName name) {
        return new MailException(
                MailError.NO_SUCH_ACCOUNT, "no administrator has the name " + name);
    }

    private void requireFuture(Optional<Instant> expires) {
        if (hasPassed(expires)) {
            throw new MailException(MailError.INVALID, "arguments.expires: is in the past");
        }
    }

    private boolean hasPassed(Optional<Instant> time) {
        return time.filter(it -> !clock.instant().isBefore(it)).isPresent();
    }

    /** Deletes the row first: links and entries of the index have no effect without it. */
    void remove(Administrator found) {
        change(found, _ -> Optional.empty());
        found.account().ifPresent(links::delete);
        deleteFromIndex(found);
    }

    /** Changes or deletes the row, unless another administrator has the name by now. */
    void change(Administrator found, Function<Administrator, Optional<Administrator>> change) {
        rows.update(
                found.name().value(),
                row -> row.flatMap(it -> it.id().equals(found.id()) ? change.apply(it) : row));
    }

    /**
     * Revokes the token of an account's administrator, if it has one. Its user keeps the rights in
     * the console.
     */
    public void revokeToken(AccountId account) {
        ofIfSound(account)
                .ifPresent(found -> {
                    if (!isSuspended(found)) {
                        suspension.exempt(
                                secretOf(found.with(Administrator.NO_TOKEN, found.expires())));
                    }
                    change(found, it -> Optional.of(it.with(Administrator.NO_TOKEN, it.expires())));
                });
    }

    /**
     * Leaves no trace of an account, and ends its administrator. The row stays, so that what they
     * have passed on can be taken over.
     */
    void unlink(AccountId account) {
        // A node whose clock is behind must not see them return.
        Optional<Instant> end =
                Optional.of(
                        clock.instant()
                                .minus(ClockHistory.TOLERANCE)
                                .truncatedTo(ChronoUnit.SECONDS));
        Function<Administrator, Optional<Administrator>> ending =
                it -> Optional.of(it.withoutAccount().with(Administrator.NO_TOKEN, end));
        ofIfSound(account).ifPresent(found -> change(found, ending));
        links.delete(account.toString());
    }

    /** To be called once no administrator has the domain. */
    void clearIndex(DomainName domain) {
        NameList keys = indexOf(domain);
        keys.after("").forEach(keys::delete);
    }

    /** Returns whether their row was damaged. A link to it has no effect without the row. */
    boolean removeIfDamaged(LoginName name) {
        return rows.deleteIfDamaged(name.value());
    }

    /**
     * The administrator whom {@link #nameOf} gives this name, or whose account has it as an alias.
     */
    Optional<Administrator> named(LoginName name) {
        return find(name)
                .filter(it -> nameOf(it).equals(name))
                .or(() -> accounts.named(name).flatMap(this::of));
    }

    /** The name by which people know them: it follows their account. */
    LoginName nameOf(Administrator it) {
        return accounts.nameOf(it);
    }

    /** The same for a maker, also one who was removed. */
    LoginName nameOf(Administrator.Maker maker) {
        return rowOf(maker).map(this::nameOf).orElse(maker.name());
    }

    /** Whether their account is deleted, so that its name may be another person's. */
    boolean isDeleted(Administrator it) {
        return accounts.standingOf(it) == Standing.DELETED;
    }

    /** By the key of the row. */
    public Optional<Administrator> find(LoginName name) {
        return rows.find(name.value());
    }

    /** The administrator who logs in with this account, also one who has expired. */
    public Optional<Administrator> of(AccountId account) {
        return links.find(account.toString())
                .flatMap(it -> find(it.administrator()))
                .filter(it -> it.account().equals(Optional.of(account.toString())));
    }

    /**
     * The same, but a damaged row counts as none: it must not keep an account from being deleted.
     */
    Optional<Administrator> ofIfSound(AccountId account) {
        return links.findIfSound(account.toString())
                .flatMap(it -> rows.findIfSound(it.administrator().value()))
                .filter(it -> it.account().equals(Optional.of(account.toString())));
    }

    /** Those whom this one has made. Reads all rows if this one has all domains. */
    List<Administrator> madeBy(Administrator maker) {
        Stream<Administrator> candidates =
                maker.domains().isEmpty() || !index.isComplete()
                        ? rows.stream().map(Map.Entry::getValue)
                        : maker.domains().stream().flatMap(it -> of(it).stream());
        return candidates.filter(it -> it.maker().equals(Optional.of(maker.asMaker()))).toList();
    }

    /** Those who have this domain by its name. */
    public List<Administrator> of(DomainName domain) {
        Stream<Administrator> candidates =
                index.isComplete()
                        ? indexOf(domain)
                                .after("")
                                .map(it -> it.substring(0, it.indexOf(' ')))
                                .distinct()
                                .flatMap(it -> rows.findIfSound(it).stream())
                        : rows.stream().map(Map.Entry::getValue);
        return candidates.filter(it -> it.domains().contains(domain)).toList();
    }

    /** Their present names. Leaves out those whose account is deleted. */
    public List<LoginName> namesOf(DomainName domain) {
        return of(domain).stream().filter(it -> !isDeleted(it)).map(this::nameOf).toList();
    }

    /** It may have more than these, so their rows decide. */
    private NameList indexOf(DomainName domain) {
        return new NameList(registry, _ -> AccessSections.ADMINISTRATORS_OF.at(domain), 1);
    }

    /**
     * With the id, so that a removal cannot delete the key of a later administrator with this name.
     */
    private static String key(Administrator administrator) {
        return administrator.name() + " " + administrator.id();
    }

    private void addToIndex(Administrator administrator) {
        administrator.domains().forEach(it -> indexOf(it).add(key(administrator)));
    }

    private void deleteFromIndex(Administrator administrator) {
        administrator.domains().forEach(it -> indexOf(it).delete(key(administrator)));
    }

    private void fillIndex(Runnable progress) {
        rows.stream()
                .forEach(it -> {
                    addToIndex(it.getValue());
                    progress.run();
                });
    }

    Round indexing() {
        return index.round();
    }

    /** In the order of their names. */
    List<Administrator> list(String after, int limit) {
        return rows.list(after, limit).stream().map(Map.Entry::getValue).toList();
    }

    /** Reads the row of each maker. */
    Chain chainOf(Administrator administrator) {
        List<Administrator> members = new ArrayList<>();
        Optional<Administrator> next = Optional.of(administrator);
        while (next.isPresent() && members.size() < AccessLimits.CHAIN) {
            members.add(next.get());
            next = next.get().maker().flatMap(this::rowOf);
        }
        return new Chain(members);
    }

    private Optional<Administrator> rowOf(Administrator.Maker maker) {
        return rows.findIfSound(maker.name().value()).filter(it -> it.id().equals(maker.id()));
    }

    /**
     * When the rights end. They have ended while the account of any member is not in good standing.
     */
    Instant endOf(Chain chain) {
        boolean areAllGood =
                chain.members().stream().allMatch(it -> accounts.standingOf(it) == Standing.GOOD);
        return areAllGood ? chain.end() : Instant.MIN;
    }

    boolean holds(Chain chain) {
        return clock.instant().isBefore(endOf(chain));
    }

    /**
     * Whether they or a maker have expired, or a maker was removed. Enabling an account does not
     * undo that.
     */
    public boolean hasExpired(Administrator administrator) {
        return !clock.instant().isBefore(chainOf(administrator).end());
    }

    /**
     * Whether they have no rights now: as {@link #hasExpired}, or because of an account's standing.
     */
    public boolean hasEnded(Administrator administrator) {
        return !holds(chainOf(administrator));
    }

    /** Fails with {@code AUTHENTICATION_FAILED}. */
    Administrator check(Token token) {
        Administrator found =
                Optional.of(token.holder())
                        .filter(it -> !it.isEmpty())
                        .flatMap(rows::find)
                        .filter(it -> token.has(it.tokenHash()))
                        .orElseThrow(Token::wrong);
        if (hasPassed(found.expires())) {
            throw Token.refusal("the token expired at " + found.expires().orElseThrow());
        }
        return found;
    }
}
