package io.culver.accounts.hosting;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.NewNames;
import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/** Adds, changes and removes domains. Thread-safe; any node may do each. */
public final class HostedDomains {
    private final NameForms forms;
    private final StandardQuotas quotas;
    private final Clock clock;
    private final DomainRows rows;
    private final LedgerChanges ledgers;
    private final DomainIndex index;
    private final DomainUsageUpdates usageUpdates;
    private final LimitedDirectory directory;

    /**
     * Builds the objects.
     *
     * @param all knows the forms of a name
     */
    public HostedDomains(
            Registry registry,
            AccountDirectory all,
            NameForms forms,
            MailLifecycle mail,
            StandardQuotas quotas,
            Clock clock,
            RandomGenerator random) {
        this.forms = forms;
        this.quotas = quotas;
        this.clock = clock;
        rows = new DomainRows(registry);
        ledgers = new LedgerChanges(rows, random);
        index = new DomainIndex(registry, all, forms);
        usageUpdates =
                new DomainUsageUpdates(rows, ledgers, all, forms, mail, quotas, clock, random);
        directory = new LimitedDirectory(all, forms, index, usageUpdates, quotas);
    }

    /** The directory that all changes must go through. */
    public AccountDirectory directory() {
        return directory;
    }

    public DomainIndex index() {
        return index;
    }

    /** The domain of an account with this login name. */
    public Optional<DomainName> domainOf(LoginName login) {
        return forms.domainOf(login);
    }

    /** Empty if the domain was not added. */
    public Optional<Ledger> find(DomainName domain) {
        return rows.find(domain).map(DomainRows.Stored::ledger).filter(Ledger::isAdded);
    }

    /** In alphabetical order. {@link #find} may not find all of them. */
    public List<DomainName> names(String after, int limit) {
        return rows.names(after, limit);
    }

    /**
     * Adds a domain, and counts the accounts that it has. Can be repeated after a failure. Fails
     * with {@code ALREADY_EXISTS}; {@code LIMIT} if they exceed its limits; {@code INVALID}.
     */
    public Ledger add(DomainName domain, DomainSettings settings) {
        return add(domain, settings, () -> {});
    }

    /** The same, and calls {@code progress} between steps, which ends the work by throwing. */
    public Ledger add(DomainName domain, DomainSettings settings, Runnable progress) {
        check(settings);
        if (find(domain).isPresent()) {
            throw exists();
        }
        NewNames.checkDomain(domain);
        progress.run();
        buildIndex(progress);
        rows.addName(domain);
        rows.add(domain, Ledger.begin(clock.instant()));
        long count =
                rows.find(domain).orElseThrow(AccountLimit.DOMAIN_BUSY::refusal).ledger().count();
        countAll(domain, progress);
        try {
            return change(
                            domain,
                            !settings.quota().isEmpty(),
                            ledger -> {
                                if (ledger.isAdded()) {
                                    throw exists();
                                }
                                if (ledger.count() != count) {
                                    throw AccountLimit.DOMAIN_BUSY.refusal();
                                }
                                return ledger.counted().with(settings);
                            })
                    .orElseThrow(AccountLimit.DOMAIN_BUSY::refusal);
        } catch (MailException refusal) {
            if (refusal.error() == MailError.LIMIT) {
                remove(domain, it -> !it.isAdded());
            }
            throw refusal;
        }
    }

    /**
     * Changes the settings of a domain. Fails with {@code NO_SUCH_ACCOUNT} if it was not added;
     * {@code LIMIT} if its accounts would exceed its limits; {@code INVALID}.
     */
    public Ledger set(DomainName domain, UnaryOperator<DomainSettings> change) {
        DomainSettings before =
                usageUpdates
                        .settleAbandoned(domain)
                        .filter(Ledger::isAdded)
                        .orElseThrow(HostedDomains::unknown)
                        .settings();
        return change(
                        domain,
                        !change.apply(before).quota().equals(before.quota()),
                        ledger -> {
                            if (!ledger.isAdded()) {
                                throw unknown();
                            }
                            DomainSettings next = change.apply(ledger.settings());
                            check(next);
                            if (ledger.isCounting() && !next.equals(ledger.settings())) {
                                throw AccountLimit.DOMAIN_COUNTED.refusal();
                            }
                            return ledger.with(next);
                        })
                .orElseThrow(HostedDomains::unknown);
    }

    private Optional<Ledger> change(
            DomainName domain, boolean changesQuota, UnaryOperator<Ledger> change) {
        if (changesQuota) {
            quotas.announce(); // so that nodes read standard quotas at all, also if this one dies
        }
        Optional<Ledger> changed =
                ledgers.change(
                        domain,
                        ledger -> {
                            Ledger next = change.apply(ledger);
                            ledger.refusalOf(next)
                                    .ifPresent(refusal -> {
                                        throw refusal;
                                    });
                            return Optional.of(next);
                        });
        if (changesQuota) {
            quotas.announce();
        }
        return changed;
    }

    private static void check(DomainSettings settings) {
        String name = settings.displayName();
        if (name.length() > DomainLimits.DISPLAY_NAME
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new MailException(
                    MailError.INVALID,
                    "The name that is shown must be one line of at most %s characters"
                            .formatted(DomainLimits.DISPLAY_NAME));
        }
        if (settings.maxStorage().isPresent() && settings.standardStorage().isEmpty()) {
            throw new MailException(
                    MailError.INVALID,
                    "A domain with limited storage needs a standard quota for storage, such as 5G");
        }
    }

    /** Removes a domain's settings. Its accounts stay. Returns false if it was not added. */
    public boolean remove(DomainName domain) {
        boolean wasAdded = find(domain).isPresent();
        remove(domain, _ -> true);
        return wasAdded;
    }

    private void remove(DomainName domain, Predicate<Ledger> condition) {
        Optional<Ledger> removed = ledgers.delete(domain, condition);
        if (removed.filter(it -> !it.settings().quota().isEmpty()).isPresent()) {
            quotas.announce();
        }
        if (rows.find(domain).isEmpty()) {
            rows.deleteName(domain);
            rows.find(domain).ifPresent(_ -> rows.addName(domain)); // it was added again meanwhile
        }
        removed.ifPresent(
                ledger -> forEachPage(domain, names -> endMemberships(names, domain, ledger)));
    }

    private void endMemberships(List<DomainIndex.Name> names, DomainName domain, Ledger ledger) {
        Parallel.forEach(
                DomainLimits.AT_ONCE,
                names,
                it -> rows.setMembership(it.account(), domain, ledger.count(), Optional.empty()));
    }

    /**
     * Indexes and counts accounts anew, by reading the whole directory: for those that nodes of
     * earlier versions have changed, or that a backup has caught in a change.
     *
     * @param only empty for all domains
     * @param progress called between steps; ends the work by throwing
     * @return the number of domains that were counted
     */
    @CanIgnoreReturnValue
    public long recount(Optional<DomainName> only, Runnable progress) {
        if (only.isPresent() && find(only.get()).isEmpty()) {
            throw unknown();
        }
        if (index.isKept()) {
            Optional<LoginName> after = Optional.empty();
            do {
                after = index.addPage(after, it -> only.isEmpty() || only.get().equals(it));
                progress.run();
            } while (after.isPresent());
        }
        buildIndex(progress);
        long counted = 0;
        List<DomainName> some = only.map(List::of).orElseGet(() -> names("", DomainLimits.AT_ONCE));
        while (!some.isEmpty()) {
            for (DomainName domain : some) {
                counted += recount(domain, progress) ? 1 : 0;
            }
            some =
                    only.isPresent()
                            ? List.of()
                            : names(some.getLast().value(), DomainLimits.AT_ONCE);
        }
        quotas.announceIfUsed();
        return counted;
    }

    private boolean recount(DomainName domain, Runnable progress) {
        Optional<Ledger> begun =
                find(domain)
                        .flatMap(_ ->
                                ledgers.change(
                                        domain, it -> Optional.of(it.recounting(clock.instant()))));
        begun.ifPresent(mine -> {
            countAll(domain, progress);
            // A count that has begun since ends by itself.
            ledgers.change(
                    domain, it -> Optional.of(it.count() == mine.count() ? it.counted() : it));
        });
        return begun.isPresent();
    }

    /** Ends the reservations and the recounts that were interrupted. One read for each domain. */
    public void settleAbandoned(Runnable progress) {
        List<DomainName> some = names("", DomainLimits.INDEXED_AT_ONCE);
        while (!some.isEmpty()) {
            for (DomainName domain : some) {
                progress.run();
                settleAbandoned(domain, progress);
            }
            some = names(some.getLast().value(), DomainLimits.INDEXED_AT_ONCE);
        }
    }

    private boolean isRecent(Ledger counting) {
        return Math.abs(clock.millis() - counting.count())
                <= DomainLimits.ABANDONED_COUNT.toMillis();
    }

    private void settleAbandoned(DomainName domain, Runnable progress) {

        try {
            if (usageUpdates
                            .settleAbandoned(domain)
                            .filter(it -> it.isCounting() && !isRecent(it))
                            .isPresent()
                    && recount(domain, progress)) {
                quotas.announceIfUsed();
            }
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION) { // the domain's next use reports that
                throw failure;
            }
        }
    }

    private void buildIndex(Runnable progress) {
        while (!index.buildFurther()) {
            progress.run();
        }
    }

    private void countAll(DomainName domain, Runnable progress) {
        forEachPage(domain, page -> countPage(domain, page, progress));
    }

    private void countPage(DomainName domain, List<DomainIndex.Name> page, Runnable progress) {
        List<List<DomainIndex.Name>> batches =
                page.stream().gather(Gatherers.windowFixed(DomainLimits.COUNTED_AT_ONCE)).toList();
        for (List<DomainIndex.Name> batch : batches) {
            usageUpdates.count(domain, unchangedAccounts(batch));
            progress.run();
        }
    }

    /** One entry for each account, however many of the names it has. */
    private static List<DomainUsageUpdates.Change> unchangedAccounts(List<DomainIndex.Name> names) {
        Map<AccountId, List<LoginName>> logins = new HashMap<>();
        for (DomainIndex.Name name : names) {
            logins.computeIfAbsent(name.account(), _ -> new ArrayList<>()).add(name.login());
        }
        return logins.entrySet().stream()
                .map(entry -> DomainUsageUpdates.Change.none(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void forEachPage(DomainName domain, Consumer<List<DomainIndex.Name>> visitor) {
        Optional<LoginName> after = Optional.empty();
        do {
            DomainIndex.Names page = index.names(domain, after, DomainLimits.INDEXED_AT_ONCE);
            visitor.accept(page.names());
            after = page.next();
        } while (after.isPresent());
    }

    /**
     * Lets an account get quota settings if its domain has room for them. Fails with {@code LIMIT}
     * otherwise.
     *
     * @param settings resources that are not named keep theirs
     * @param write stores them
     */
    @CanIgnoreReturnValue
    public <T> T changeQuota(
            DirectoryEntry entry, Map<QuotaResource, QuotaSetting> settings, Supplier<T> write) {
        Optional<DomainName> domain = domainOf(entry.login());
        if (domain.isEmpty() || !settings.containsKey(QuotaResource.STORAGE) || !index.isKept()) {
            return write.get();
        }
        var change =
                new DomainUsageUpdates.Change(
                        entry.account(), List.of(entry.login()), _ -> Share.of(settings));
        return usageUpdates.within(
                domain.get(),
                change,
                () -> {
                    boolean isSame =
                            directory
                                    .find(entry.login())
                                    .map(DomainIndex.Name::of)
                                    .equals(Optional.of(DomainIndex.Name.of(entry)));
                    if (!isSame) {
                        throw new MailException(
                                MailError.UNAVAILABLE,
                                "The account was just renamed or deleted; try again");
                    }
                    return write.get();
                });
    }

    private static MailException exists() {
        return new MailException(MailError.ALREADY_EXISTS, "The domain exists");
    }

    /** The error for a domain that was not added. */
    public static MailException unknown() {
        return new MailException(MailError.NO_SUCH_ACCOUNT, "No such domain");
    }

    public void watch(DirectoryWatcher watcher) {
        directory.watch(watcher);
    }

    /**
     * As {@link AccountDirectory#add}, for an account that another site has accepted. It is
     * counted, and never refused for a limit.
     */
    public boolean addBeyondLimits(DirectoryEntry entry) {
        return directory.addBeyondLimits(entry);
    }
}
