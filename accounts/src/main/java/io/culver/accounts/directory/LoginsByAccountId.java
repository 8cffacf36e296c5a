package io.culver.accounts.directory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.codec.PastNamesCodec;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.RecordedNameLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.PastNames;
import io.culver.model.time.Clocks;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An index that finds an account's login name by the account's id. The directory cannot be searched
 * by id. Only renames are recorded until {@link #beginRecording} is first called; from then on,
 * each new name is recorded before the directory has it. The directory decides whether a record is
 * right. Thread-safe.
 */
public final class LoginsByAccountId {
    private static final Logger log = LoggerFactory.getLogger(LoginsByAccountId.class);

    /** Exists once names are recorded. */
    private static final Row IN_USE =
            new Row(
                    AccountSections.NAMES_IN_USE.at().text(),
                    "in-use",
                    Octets.wrap(new byte[] {1}));

    private final Registry registry;
    private final AccountDirectory directory;
    private final NameForms forms;
    private final Clock clock;
    private final Cache<AccountId, Optional<PastNames>> recent;

    public LoginsByAccountId(
            Registry registry, AccountDirectory directory, NameForms forms, Clock clock) {
        this.registry = registry;
        this.directory = directory;
        this.forms = forms;
        this.clock = clock;
        recent =
                Caffeine.newBuilder()
                        .maximumSize(RecordedNameLimits.KNOWN_DOMAINS)
                        .expireAfterWrite(RecordedNameLimits.DOMAIN_KEPT)
                        .ticker(() -> Clocks.ticks(clock))
                        .executor(Runnable::run)
                        .build();
    }

    /** The names of an account; absent unless the directory confirms the present one. */
    public Optional<PastNames> find(AccountId account) {
        return stored(account)
                .map(it -> settled(account, it))
                .filter(it -> isLogin(account, it.current()));
    }

    /**
     * The domain of an account, and another one while it is renamed. Usually reads nothing, and so
     * may lack what other nodes did in the last seconds.
     */
    public Set<DomainName> domainsOf(AccountId account) {
        return recently(account).stream()
                .flatMap(it ->
                        Stream.concat(Stream.of(it.periods().getLast()), it.intended().stream()))
                .flatMap(it -> domainOf(it.login()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** As {@link #find}, from the record that {@link #domainsOf} has used. */
    public Optional<PastNames> findRecent(AccountId account) {
        return recently(account)
                .map(it -> settled(account, it))
                .filter(it -> isLogin(account, it.current()));
    }

    private Optional<PastNames> recently(AccountId account) {
        return Objects.requireNonNullElseGet(
                recent.getIfPresent(account),
                () -> {
                    Optional<PastNames> read = stored(account);
                    recent.put(account, read);
                    return read;
                });
    }

    /** The names that an account may have now, by its record. */
    static List<LoginName> recorded(Registry registry, AccountId account) {
        return registry
                .find(section(account), account.toString())
                .flatMap(LoginsByAccountId::read)
                .stream()
                .flatMap(it ->
                        Stream.concat(Stream.of(it.periods().getLast()), it.intended().stream()))
                .map(PastNames.Period::login)
                .toList();
    }

    /** Has each new name recorded from now on. */
    public void beginRecording() {
        registry.add(IN_USE);
    }

    /** The domain of a name, which may be the default one. */
    public Optional<DomainName> domainOf(LoginName login) {
        return forms.domainOf(login);
    }

    /** Reads the whole directory, and records the names of the chosen accounts. */
    public void recordAll(Predicate<DirectoryEntry> isChosen) {
        beginRecording();
        Consumer<DirectoryEntry> visitor =
                entry -> {
                    if (isChosen.test(entry)) {
                        record(entry.account(), entry.login());
                    }
                };
        Parallel.forEach(
                RecordedNameLimits.SLICES_AT_ONCE,
                DirectorySlice.ALL,
                slice -> directory.forEach(slice, slice, visitor));
    }

    /** Runs a change of the directory that gives an account another name, or its first one. */
    <T> T naming(AccountId account, LoginName from, LoginName to, Supplier<T> change) {
        // Open sessions know the old name, and must still find the account.
        boolean wasInUse = !from.equals(to) || isInUse();
        if (wasInUse) {
            var intended = Optional.of(new PastNames.Period(to, now()));
            update(
                    account,
                    stored -> {
                        PastNames names =
                                stored.map(it -> settled(account, it))
                                        .orElse(PastNames.of(from, Instant.EPOCH));
                        return Optional.of(
                                names.current().equals(to)
                                        ? names
                                        : new PastNames(names.periods(), intended));
                    });
        }
        T outcome = change.get();
        try {
            if (wasInUse || isInUse()) {
                record(account, to);
            }
        } catch (MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("New name not recorded; the directory confirms it later");
        }
        return outcome;
    }

    /** Deletes the record of an account that is gone for good. */
    void forget(AccountId account) {
        var _ = row(account).map(registry::delete);
    }

    private boolean isInUse() {
        return registry.find(IN_USE.section(), IN_USE.name()).isPresent();
    }

    /** Records a name, if the account has it. */
    public void record(AccountId account, LoginName login) {
        update(
                account,
                stored -> {
                    Optional<PastNames> names = stored.map(it -> settled(account, it));
                    if (names.filter(it -> it.current().equals(login)).isPresent()
                            || !isLogin(account, login)) {
                        return names;
                    }
                    return Optional.of(
                            names.map(it -> corrected(it, login))
                                    .orElse(PastNames.of(login, Instant.EPOCH)));
                });
    }

    /**
     * An earlier version has renamed the account. As the time is unknown, so is its past domain.
     */
    private PastNames corrected(PastNames wrong, LoginName login) {
        return domainOf(wrong.current()).equals(domainOf(login))
                ? wrong.plus(new PastNames.Period(login, now()), RecordedNameLimits.PERIODS)
                : PastNames.of(login, now());
    }

    private PastNames settled(AccountId account, PastNames names) {
        return names.intended()
                .filter(it -> isLogin(account, it.login()))
                .map(it -> names.plus(it, RecordedNameLimits.PERIODS))
                .orElse(names);
    }

    private boolean isLogin(AccountId account, LoginName login) {
        return directory
                .findQuickly(login)
                .filter(it -> it.account().equals(account) && it.login().equals(login))
                .isPresent();
    }

    private void update(AccountId account, UnaryOperator<Optional<PastNames>> change) {
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            Optional<Row> row = row(account);
            Optional<PastNames> before = row.flatMap(LoginsByAccountId::read);
            Optional<PastNames> after = change.apply(before);
            if (after.equals(before)) {
                return;
            }
            Octets value = PastNamesCodec.encode(after.orElseThrow());
            if (Registry.put(registry, row, new Row(section(account), account.toString(), value))) {
                recent.invalidate(account);
                return;
            }
        }
        throw AccountLimit.LOST_RACES.refusal();
    }

    private Optional<PastNames> stored(AccountId account) {
        return row(account).flatMap(LoginsByAccountId::read);
    }

    /** A damaged record counts as none, so that the account still accepts changes. */
    private static Optional<PastNames> read(Row row) {
        try {
            return Optional.of(PastNamesCodec.decode(row.value()));
        } catch (MailException damage) {
            log.atWarn()
                    .addKeyValue("account", row.name())
                    .addKeyValue("reason", damage.getMessage())
                    .log(
                            "Recorded name is unreadable; add a receiver for its domain to record it again");
            return Optional.empty();
        }
    }

    private Optional<Row> row(AccountId account) {
        return registry.find(section(account), account.toString());
    }

    private static String section(AccountId account) {
        return AccountSections.NAMES.of(account).text();
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /** The login names that an account has had, as far as they are recorded. */
    static Set<LoginName> past(Registry registry, AccountId account) {
        return registry
                .find(section(account), account.toString())
                .flatMap(LoginsByAccountId::read)
                .stream()
                .flatMap(it -> it.periods().stream())
                .map(PastNames.Period::login)
                .collect(Collectors.toSet());
    }
}
