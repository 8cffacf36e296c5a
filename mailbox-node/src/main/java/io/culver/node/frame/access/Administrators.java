package io.culver.node.frame.access;

import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.ListIndex;
import io.culver.node.frame.api.Suspension;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Instant;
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
    private final ListIndex index;
    private final Clock clock;
    private final RandomGenerator random;
    private volatile Suspension suspension = Suspension.NONE;
    private volatile Runnable beforeOfficer = () -> {};

    Administrators(Registry registry, Clock clock, RandomGenerator random) {
        this.registry = registry;
        this.index = new ListIndex("administrator-index", registry, this::fillIndex);
        this.rows = new Table<>(registry, AccessSections.ADMINISTRATORS.at(), Administrator.class);
        this.links = new Table<>(registry, AccessSections.LINKED_ACCOUNTS.at(), Link.class);
        this.clock = clock;
        this.random = random;
    }

    /** Returns the token. Fails with {@code ALREADY_EXISTS}. */
    Secret add(AddAdministrator wanted, Optional<AccountId> account, Chain maker) {
        Token token = Token.random(false, wanted.name().value(), random);
        add(wanted, account, maker, token.hash());
        return token.text();
    }

    void add(AddAdministrator wanted, Optional<AccountId> account, Chain maker, String tokenHash) {
        requireFuture(wanted.expires());
        if (find(wanted.name()).isPresent() || account.flatMap(this::of).isPresent()) {
            throw exists(wanted.name());
        }
        var added =
                new Administrator(
                        wanted.name(),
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
        if (added.isOfficer()) {
            beforeOfficer.run();
        }
        suspension.exempt(secretOf(added));
        store(added);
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
    void store(Administrator added) {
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
     * rights. Fails with {@code NO_SUCH_ACCOUNT} or {@code PERMISSION_DENIED}.
     */
    Secret renew(LoginName name, Optional<Instant> expires, Chain caller) {
        requireFuture(expires);
        Token token = Token.random(false, name.value(), random);
        Administrator stored =
                rows.update(name.value(), row -> row.map(it -> renewed(it, token, expires, caller)))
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

    /** Leaves no trace of an account. Its administrator keeps the token. */
    void unlink(AccountId account) {
        ofIfSound(account)
                .ifPresent(found -> change(found, it -> Optional.of(it.withoutAccount())));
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

    boolean holds(Chain chain) {
        return clock.instant().isBefore(chain.end());
    }

    /** Whether they have expired, or one of their makers has expired or was removed. */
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
