package io.culver.accounts.hosting;

import io.culver.accounts.directory.ForwardingDirectory;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.Cause;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory whose changes keep within the limits of domains, and keep their index. Every way by
 * which an account gets or loses a login name ends here.
 */
final class LimitedDirectory extends ForwardingDirectory {
    private static final Logger log = LoggerFactory.getLogger(LimitedDirectory.class);

    private final NameForms forms;
    private final DomainIndex index;
    private final DomainUsageUpdates usageUpdates;
    private final StandardQuotas quotas;
    private final List<DirectoryWatcher> watchers = new CopyOnWriteArrayList<>();

    LimitedDirectory(
            AccountDirectory all,
            NameForms forms,
            DomainIndex index,
            DomainUsageUpdates usageUpdates,
            StandardQuotas quotas) {
        super(all);
        this.forms = forms;
        this.index = index;
        this.usageUpdates = usageUpdates;
        this.quotas = quotas;
    }

    @Override
    public void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota) {
        forms.domainOf(login)
                .filter(_ -> index.isKept())
                .flatMap(usageUpdates::settleAbandoned)
                .flatMap(it -> it.refusalOfAnother(Share.of(quota)))
                .filter(_ -> all.find(login).isEmpty())
                .ifPresent(refusal -> {
                    throw refusal;
                });
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        try {
            return entering(
                    entry,
                    () ->
                            watched(
                                    Optional.empty(),
                                    Optional.of(entry),
                                    () -> all.add(entry),
                                    true));
        } catch (MailException refusal) {
            // Two first logins of a user must not fail because one of them takes the last place.
            if (refusal.error() == MailError.LIMIT && all.find(entry.login()).isPresent()) {
                return false;
            }
            throw refusal;
        }
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        Supplier<Outcome> write =
                () ->
                        watched(
                                Optional.of(entry),
                                Optional.of(next),
                                () -> all.replace(entry, next),
                                Outcome.DONE);
        if (entry.login().equals(next.login())) {
            return write.get();
        }
        if (forms.domainOf(entry.login()).equals(forms.domainOf(next.login()))) {
            var change =
                    DomainUsageUpdates.Change.none(
                            entry.account(), List.of(next.login(), entry.login()));
            return changing(change, Optional.of(next), write);
        }
        // The old domain first: its reservation keeps the account's quota from changing.
        Outcome outcome = leaving(entry, () -> entering(next, write));
        if (outcome == Outcome.DONE) {
            quotas.announceIfUsed();
        }
        return outcome;
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        return all.find(name)
                .filter(entry ->
                        leaving(
                                entry,
                                () ->
                                        watched(
                                                Optional.of(entry),
                                                Optional.empty(),
                                                () -> all.delete(name, time),
                                                true)))
                .isPresent();
    }

    boolean addBeyondLimits(DirectoryEntry entry) {
        var change = DomainUsageUpdates.Change.none(entry.account(), List.of(entry.login()));
        Optional<DirectoryEntry> added = Optional.of(entry);
        return changing(
                change, added, () -> watched(Optional.empty(), added, () -> all.add(entry), true));
    }

    void watch(DirectoryWatcher watcher) {
        watchers.add(watcher);
    }

    private <T> T watched(
            Optional<DirectoryEntry> before,
            Optional<DirectoryEntry> after,
            Supplier<T> write,
            T success) {
        List<Consumer<Boolean>> ends =
                watchers.stream().map(it -> notify(it, before, after)).toList();
        T outcome = write.get();
        // After a retry, the store may find the entry that this call has written.
        boolean isMade =
                outcome.equals(success)
                        || (after.isPresent() && all.find(after.get().login()).equals(after));
        ends.forEach(it -> it.accept(isMade));
        return outcome;
    }

    /** A deletion needs no key. */
    private static Consumer<Boolean> notify(
            DirectoryWatcher watcher,
            Optional<DirectoryEntry> before,
            Optional<DirectoryEntry> after) {
        return after.isPresent()
                ? watcher.changing(before, after)
                : Cause.MISSING_KEY.otherwise(() -> watcher.changing(before, after), _ -> {});
    }

    private <T> T entering(DirectoryEntry entry, Supplier<T> write) {
        var change =
                new DomainUsageUpdates.Change(
                        entry.account(),
                        List.of(entry.login()),
                        _ -> usageUpdates.shareOf(entry.account()));
        return changing(change, Optional.of(entry), write);
    }

    private <T> T leaving(DirectoryEntry entry, Supplier<T> write) {
        var change =
                new DomainUsageUpdates.Change(
                        entry.account(), List.of(entry.login()), _ -> new Share.None());
        return changing(change, Optional.empty(), write);
    }

    /**
     * Writes a change whose names are in one domain.
     *
     * @param next the account with its new name, if it gets one
     */
    private <T> T changing(
            DomainUsageUpdates.Change change, Optional<DirectoryEntry> next, Supplier<T> write) {
        Optional<DomainName> domain = forms.domainOf(change.names().getFirst());
        if (domain.isEmpty()) {
            return write.get();
        }
        boolean isIndexed = index.isKept();
        try {
            if (!isIndexed) {
                return write.get();
            }
            next.map(DomainIndex.Name::of).ifPresent(index::add);
            return usageUpdates.within(domain.get(), change, write);
        } finally {
            finish(domain.get(), change, isIndexed);
        }
    }

    private void finish(DomainName domain, DomainUsageUpdates.Change change, boolean wasIndexed) {
        try {
            if (index.isKept()) {
                change.names()
                        .forEach(it -> index.update(new DomainIndex.Name(it, change.account())));
                if (!wasIndexed) { // the first domain was added meanwhile
                    usageUpdates.count(
                            domain,
                            List.of(
                                    DomainUsageUpdates.Change.none(
                                            change.account(), change.names())));
                }
            }
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", change.account())
                    .setCause(failure)
                    .log("Index of domains may keep a name that no account has; lists skip it");
        }
    }
}
