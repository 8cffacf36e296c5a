package io.culver.accounts.hosting;

import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.hosting.ledger.Membership;
import io.culver.accounts.hosting.ledger.Reservation;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates how many accounts and how much storage quota a mail domain uses, when an account is
 * added, changed or deleted. The domain's {@link Ledger} stores this usage. A change has three
 * steps: it <i>reserves</i> its share in the ledger, is carried out, and is <i>settled</i> by what
 * the directory and the account's log say then. So a change that fails, or whose node dies, needs
 * no undoing: whoever settles it finds out what has happened. Thread-safe.
 *
 * <p>Invariant: the tally is the sum of the memberships of the present count, except that it has
 * {@link Reservation#before} for each account with a reservation.
 */
final class DomainUsageUpdates {
    private static final Logger log = LoggerFactory.getLogger(DomainUsageUpdates.class);

    private final DomainRows rows;
    private final LedgerChanges ledgers;
    private final AccountDirectory directory;
    private final NameForms forms;
    private final MailLifecycle mail;
    private final StandardQuotas quotas;
    private final Clock clock;
    private final RandomGenerator random;

    DomainUsageUpdates(
            DomainRows rows,
            LedgerChanges ledgers,
            AccountDirectory directory,
            NameForms forms,
            MailLifecycle mail,
            StandardQuotas quotas,
            Clock clock,
            RandomGenerator random) {
        this.rows = rows;
        this.ledgers = ledgers;
        this.directory = directory;
        this.forms = forms;
        this.mail = mail;
        this.quotas = quotas;
        this.clock = clock;
        this.random = random;
    }

    /**
     * A change of an account.
     *
     * @param names the login names that it may have afterwards
     * @param share what it is to have, given what it has
     */
    record Change(AccountId account, List<LoginName> names, UnaryOperator<Share> share) {
        /** Only makes the ledger agree with the account. */
        static Change none(AccountId account, List<LoginName> names) {
            return new Change(account, names, UnaryOperator.identity());
        }
    }

    /** Carries out a change if the domain's limits allow it. Fails with {@code LIMIT} otherwise. */
    <T> T within(DomainName domain, Change change, Supplier<T> action) {
        Optional<Reserved> reserved = reserve(domain, List.of(change));
        try {
            reserved.ifPresent(it -> enter(domain, it));
            return action.get();
        } finally {
            try {
                // Without a ledger, the domain may have been added meanwhile.
                if (reserved.isEmpty() || !settle(domain, reserved.get())) {
                    count(domain, List.of(Change.none(change.account, change.names)));
                }
            } catch (MailException failure) {
                log.atWarn()
                        .addKeyValue("domain", domain)
                        .addKeyValue("account", change.account)
                        .setCause(failure)
                        .log(
                                "Change of an account was not counted; a later change in its domain does that");
            }
        }
    }

    /** Makes the ledger agree with accounts, also beyond the limits. Each may be named once. */
    void count(DomainName domain, List<Change> accounts) {
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            if (reserve(domain, accounts).map(it -> settle(domain, it)).orElse(true)) {
                return;
            }
        }
        throw AccountLimit.DOMAIN_BUSY.refusal();
    }

    /** Settles the reservations of nodes that have died. Returns the ledger afterwards. */
    Optional<Ledger> settleAbandoned(DomainName domain) {
        Optional<Ledger> found = rows.find(domain).map(DomainRows.Stored::ledger);
        List<Reservation> old =
                found.stream()
                        .flatMap(it -> it.reservations().stream())
                        .filter(this::isAbandoned)
                        .toList();
        if (old.isEmpty()) {
            return found;
        }
        var _ = settle(domain, new Reserved(found.orElseThrow().count(), old));
        quotas.announceIfUsed();
        return rows.find(domain).map(DomainRows.Stored::ledger);
    }

    /** Also one from the future, as a clock was wrong. */
    private boolean isAbandoned(Reservation reservation) {
        return Duration.between(reservation.since(), clock.instant())
                        .abs()
                        .compareTo(DomainLimits.ABANDONED)
                >= 0;
    }

    private record Reserved(long count, List<Reservation> reservations) {}

    /** Empty if the domain has no ledger. */
    private Optional<Reserved> reserve(DomainName domain, List<Change> changes) {
        Set<AccountId> accounts = changes.stream().map(Change::account).collect(Collectors.toSet());
        return settleAbandoned(domain)
                .flatMap(
                        _ -> ledgers.change(domain, it -> reserving(domain, it, changes, accounts)))
                .map(ledger ->
                        new Reserved(
                                ledger.count(),
                                ledger.reservations().stream()
                                        .filter(it -> accounts.contains(it.account()))
                                        .toList()));
    }

    /** Empty if the changes must wait for others. */
    private Optional<Ledger> reserving(
            DomainName domain, Ledger ledger, List<Change> changes, Set<AccountId> accounts) {
        if (ledger.reservations().size() + changes.size() > DomainLimits.RESERVATIONS
                || ledger.reservations().stream().anyMatch(it -> accounts.contains(it.account()))) {
            return Optional.empty();
        }
        List<Reservation> more =
                Parallel.map(DomainLimits.AT_ONCE, changes, it -> reservation(domain, ledger, it));
        Ledger settled = ledger.withoutReservations();
        Optional<MailException> refusal = settled.refusalOf(settled.reserving(more));
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        // A change that has reserved the last place may still fail.
        return Optional.of(ledger.reserving(more)).filter(it -> ledger.refusalOf(it).isEmpty());
    }

    private Reservation reservation(DomainName domain, Ledger ledger, Change change) {
        Share before = ledger.shareOf(rows.membership(change.account, domain));
        return new Reservation(
                new UUID(random.nextLong(), random.nextLong()),
                change.account,
                change.names,
                before,
                change.share.apply(before),
                clock.instant().truncatedTo(ChronoUnit.MILLIS));
    }

    /** An account has the standard quota from its first moment, also if this node dies. */
    private void enter(DomainName domain, Reserved reserved) {
        Reservation change = reserved.reservations.getFirst();
        if (change.before() instanceof Share.None && change.after() instanceof Share.Member share) {
            rows.setMembership(
                    change.account(),
                    domain,
                    reserved.count,
                    Optional.of(new Membership(reserved.count, change.names().getFirst(), share)));
            quotas.forget(change.account());
        }
    }

    /** Returns false if others have settled or dropped the reservations. */
    private boolean settle(DomainName domain, Reserved reserved) {
        if (rows.find(domain)
                .filter(it -> it.ledger().reservations().containsAll(reserved.reservations))
                .isEmpty()) {
            return false;
        }
        List<Share> shares =
                Parallel.map(
                        DomainLimits.AT_ONCE,
                        reserved.reservations,
                        it -> record(domain, reserved.count, it));
        ledgers.change(
                domain,
                ledger -> {
                    Ledger next = ledger;
                    for (int i = 0; i < shares.size(); i++) {
                        next = next.settling(reserved.reservations.get(i), shares.get(i));
                    }
                    return Optional.of(next);
                });
        return true;
    }

    /** Writes the membership as the account is now, and returns its share. */
    private Share record(DomainName domain, long count, Reservation change) {
        AccountId account = change.account();
        Optional<Membership> now =
                Stream.concat(
                                change.names().stream(),
                                rows.membership(account, domain).map(Membership::login).stream())
                        .distinct()
                        .flatMap(name -> directory.find(name).stream())
                        .filter(it ->
                                it.account().equals(account)
                                        && forms.domainOf(it.login()).equals(Optional.of(domain)))
                        .findFirst()
                        .map(it -> new Membership(count, it.login(), shareOf(account)));
        rows.setMembership(account, domain, count, now);
        quotas.forget(account);
        return now.<Share>map(Membership::share).orElseGet(Share.None::new);
    }

    /** An account that cannot be read takes no mail, and counts as one with the standard quota. */
    Share.Member shareOf(AccountId account) {
        try {
            return Share.of(
                    Cause.MISSING_KEY.otherwise(() -> mail.quotaSettings(account), Map.of()));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_ACCOUNT);
            return Share.of(Map.of());
        }
    }
}
