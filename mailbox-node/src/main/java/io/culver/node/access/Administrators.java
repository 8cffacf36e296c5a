package io.culver.node.access;

import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.api.ListIndex;
import io.culver.node.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    Administrators(Registry registry, Peers peers, Clock clock, RandomGenerator random) {
        this.registry = registry;
        this.index = new ListIndex("administrator-index", registry, peers, this::fillIndex);
        this.rows = new Table<>(registry, AccessSections.ADMINISTRATORS.at(), Administrator.class);
        this.links = new Table<>(registry, AccessSections.LINKED_ACCOUNTS.at(), Link.class);
        this.clock = clock;
        this.random = random;
    }

    /** Returns the token. Fails with {@code ALREADY_EXISTS}. */
    Secret add(AddAdministrator wanted, Optional<AccountId> account) {
        LoginName name = wanted.name();
        requireFuture(wanted.expires());
        if (find(name).isPresent() || account.flatMap(this::of).isPresent()) {
            throw exists(name);
        }
        account.ifPresent(it -> links.update(it.toString(), _ -> Optional.of(new Link(name))));
        Token token = Token.random(false, name.value(), random);
        var added =
                new Administrator(
                        name,
                        HexFormat.of().toHexDigits(random.nextLong()),
                        wanted.domains(),
                        wanted.support(),
                        wanted.readOnly(),
                        wanted.expires(),
                        account.map(AccountId::toString),
                        token.hash(),
                        wanted.isWithoutContent(),
                        wanted.rights(),
                        wanted.networks());
        addToIndex(added);
        if (!rows.add(name.value(), added)) {
            throw exists(name);
        }
        return token.text();
    }

    private static MailException exists(LoginName name) {
        return new MailException(
                MailError.ALREADY_EXISTS,
                name + " is an administrator already: renew gives a new token");
    }

    /** Replaces the token and its end. Fails with {@code NO_SUCH_ACCOUNT}. */
    Secret renew(LoginName name, Optional<Instant> expires) {
        requireFuture(expires);
        Token token = Token.random(false, name.value(), random);
        var _ =
                rows.update(name.value(), row -> row.map(it -> it.with(token.hash(), expires)))
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.NO_SUCH_ACCOUNT,
                                        "no administrator has the name " + name));
        return token.text();
    }

    private void requireFuture(Optional<Instant> expires) {
        if (hasPassed(expires)) {
            throw new MailException(MailError.INVALID, "arguments.expires: is in the past");
        }
    }

    private boolean hasPassed(Optional<Instant> time) {
        return time.filter(it -> !clock.instant().isBefore(it)).isPresent();
    }

    /** Returns false if there was none. */
    boolean remove(LoginName name) {
        Optional<Administrator> found = find(name);
        rows.delete(name.value());
        found.flatMap(Administrator::account).ifPresent(links::delete);
        found.ifPresent(it -> it.domains().forEach(domain -> indexOf(domain).delete(key(it))));
        return found.isPresent();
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

    boolean isExpired(Administrator administrator) {
        return hasPassed(administrator.expires());
    }

    /** Fails with {@code AUTHENTICATION_FAILED}. */
    Administrator check(Token token) {
        Administrator found =
                Optional.of(token.holder())
                        .filter(it -> !it.isEmpty())
                        .flatMap(rows::find)
                        .filter(it -> token.has(it.tokenHash()))
                        .orElseThrow(Token::wrong);
        if (isExpired(found)) {
            throw Token.refusal("the token expired at " + found.expires().orElseThrow());
        }
        return found;
    }
}
