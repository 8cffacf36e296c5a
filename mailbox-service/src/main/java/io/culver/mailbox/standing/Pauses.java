package io.culver.mailbox.standing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.PastNames;
import io.culver.model.time.Clocks;
import io.culver.runtime.memory.HeapShare;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** Finds what is paused in accounts, and stores what administrators confirm. Thread-safe. */
public final class Pauses {
    /**
     * How long an entry serves for the calls of guests. A change of the standing usually ends that
     * at once, through the account's log.
     */
    static final Duration KEPT = Duration.ofMinutes(10);

    /** The same for an entry that keeps guests out. */
    private static final Duration KEPT_IF_DISABLED = Duration.ofMinutes(1);

    private static final int ACCOUNT_OCTETS = 1024;

    /**
     * @param period see {@link Confirmations#period}
     * @param otherwise the standing if there is no entry
     */
    private record Known(
            long period, Instant expires, Optional<DirectoryEntry> entry, Standing otherwise) {}

    private final Standings standings;
    private final LoginsByAccountId names;
    private final SharingRecords sharing;
    private final AccountOwners owners;
    private final Clock clock;
    private final Cache<AccountId, Known> known =
            Caffeine.newBuilder()
                    .maximumSize(HeapShare.PAUSED_ACCOUNTS.entries(ACCOUNT_OCTETS))
                    .executor(Runnable::run)
                    .build();

    public Pauses(
            Standings standings,
            LoginsByAccountId names,
            SharingRecords sharing,
            AccountOwners owners,
            Clock clock) {
        this.standings = standings;
        this.names = names;
        this.sharing = sharing;
        this.owners = owners;
        this.clock = Clocks.monotonic(clock);
    }

    /**
     * Reads the account's entry now.
     *
     * @param name one that the account has, or had lately; an id alone does not find an entry
     */
    public AccountPause of(AccountId account, LoginName name, AccountState state) {
        Standing standing =
                entry(account, Optional.of(name))
                        .map(standings::of)
                        .orElseGet(() -> standings.withoutEntry(account));
        return AccountPause.of(standing, state);
    }

    /** For an administrator's command: asks the LDAP directory now. */
    public AccountPause afresh(DirectoryEntry user) {
        Standing standing = standings.afresh(user); // may write to the log
        return AccountPause.of(standing, owners.owner(user.account()).currentOutline());
    }

    /** Whether LDAP decides about this account, and has just failed to respond. */
    public boolean lacksAnswerOn(DirectoryEntry user) {
        return standings.lackAnswerOn(user);
    }

    /** For the calls of guests: usually reads nothing. */
    public AccountPause ofShares(AccountId account, AccountState state) {
        if (state.isSharedAccount() || state.aclEntries() == 0) {
            return AccountPause.of(Standing.GOOD, state);
        }
        Known last = known.getIfPresent(account);
        if (last == null
                || last.period != Confirmations.period(state)
                || !clock.instant().isBefore(last.expires)) {
            last = read(account, state, Optional.ofNullable(last).flatMap(Known::entry));
            known.put(account, last);
        }
        return AccountPause.of(last.entry.map(standings::of).orElse(last.otherwise), state);
    }

    /** Guests find an account under its present name, so their records have it. */
    private Optional<LoginName> nameForGuests(AccountId account, AccountState state) {
        return state.acls()
                .flatMap(it -> it.entries().stream())
                .filter(it -> !it.isNegative())
                .map(it -> SharingRecords.user(it.identifier()))
                .distinct()
                .flatMap(it -> sharing.find(it, account).stream())
                .map(SharingRecords.Owner::login)
                .findFirst();
    }

    /** One read while the account keeps the name of its last entry. */
    private Known read(AccountId account, AccountState state, Optional<DirectoryEntry> last) {
        Optional<DirectoryEntry> entry =
                last.flatMap(it -> entry(account, Optional.of(it.login())))
                        .or(() -> entry(account, nameForGuests(account, state)));
        boolean isEnabled = entry.filter(it -> !it.isDisabled()).isPresent();
        return new Known(
                Confirmations.period(state),
                clock.instant().plus(isEnabled ? KEPT : KEPT_IF_DISABLED),
                entry,
                entry.isPresent() ? Standing.GOOD : standings.withoutEntry(account));
    }

    private Optional<DirectoryEntry> entry(AccountId account, Optional<LoginName> hint) {
        Function<LoginName, Optional<DirectoryEntry>> find =
                name ->
                        standings
                                .directory()
                                .findQuickly(name)
                                .filter(it -> it.account().equals(account));
        return hint.flatMap(find)
                .or(() -> names.find(account).map(PastNames::current).flatMap(find));
    }

    /**
     * Lets these work until the account's standing changes. Returns false, and stores nothing, if
     * nothing is paused in the account. Fails with {@code LIMIT}.
     */
    @CanIgnoreReturnValue
    public boolean confirm(DirectoryEntry user, Collection<Confirmable> things) {
        AccountPause pause = afresh(user);
        if (!pause.isOn()) {
            return false;
        }
        owners.owner(user.account())
                .executeTogether("confirm", commit -> pause.confirm(commit, things));
        return true;
    }
}
