package io.culver.node.frame.access;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.model.time.ClockHistory;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the user of an account must do before the console serves them. Mail programs are not
 * concerned.
 */
public record LoginDemands(Registry registry, Clock clock) {
    /**
     * The demands on one account, as they are stored.
     *
     * @param password when a new password was demanded
     * @param signOn the time before which no authentication at the OpenID provider counts. No login
     *     removes it, as the intruder's session there may outlive the user's next one
     * @param former the passwords that the user may not choose again, oldest first
     */
    public record Demands(
            Optional<Instant> password, Optional<Instant> signOn, List<FormerPassword> former) {
        public static final Demands NONE =
                new Demands(Optional.empty(), Optional.empty(), List.of());

        /** These demands, with the former passwords of other ones, too. */
        public Demands withFormerOf(Demands other) {
            Demands all = this;
            for (FormerPassword it : other.former) {
                if (former.stream().noneMatch(own -> own.phc().equals(it.phc()))) {
                    all = all.with(it);
                }
            }
            return all;
        }

        private Demands with(FormerPassword retired) {
            return new Demands(password, signOn, retired.addTo(former));
        }

        private Demands withSignOn(Optional<Instant> since) {
            return new Demands(password, since, former);
        }

        private Demands withPassword(Optional<Instant> since) {
            return new Demands(since, signOn, former);
        }
    }

    /** Fails with {@code CORRUPTION} for a damaged row, which the next change replaces. */
    public Demands of(AccountId account) {
        return table(account).find(account.toString()).orElse(Demands.NONE);
    }

    /** When a new password was demanded. The demand rests while another system has the password. */
    public Optional<Instant> passwordOf(DirectoryEntry user) {
        return user.hasPassword() ? of(user.account()).password() : Optional.empty();
    }

    /** Absent also if the row is damaged. */
    public Optional<Demands> findIfSound(AccountId account) {
        return table(account).findIfSound(account.toString());
    }

    public void demandPassword(AccountId account, boolean isDemanded) {
        change(account, it -> it.withPassword(nowIf(isDemanded)));
    }

    /** Removes the demand of this time. One that was made meanwhile stays. */
    public void meetPassword(AccountId account, Instant demanded) {
        change(
                account,
                it -> it.withPassword(it.password().filter(time -> !time.equals(demanded))));
    }

    /**
     * Notes a password that is about to be replaced. Nobody knows whether it was stolen: even the
     * intruder may be the one who replaces it.
     */
    public void retire(AccountId account, PasswordHash hash) {
        if (hash.equals(PasswordHash.NONE) || hash.equals(PasswordHash.LOCKED)) {
            return;
        }
        var retired = new FormerPassword(hash.phc(), clock.instant());
        try {
            update(account, it -> it.with(retired));
        } catch (MailException failure) { // a damaged row may hide a demand, so it stays
            failure.rethrowUnless(MailError.CORRUPTION);
        }
    }

    /** Takes the demands of a later record of the account. No former password is forgotten. */
    public void take(AccountId account, Demands later) {
        change(account, later::withFormerOf);
    }

    public void demandSignOn(AccountId account, boolean isDemanded) {
        change(account, it -> it.withSignOn(nowIf(isDemanded)));
    }

    /**
     * Refuses an authentication that may be older than demanded. OpenID Connect Core 1.0 §3.1.3.7
     */
    void checkSignOn(AccountId account, Optional<Instant> authenticated) {
        Optional<Instant> since = of(account).signOn().map(it -> notAhead(account, it));
        if (since.isPresent() && authenticated.filter(since.get()::isBefore).isEmpty()) {
            // Providers count whole seconds, and that of the demand itself is too early.
            long age = Duration.between(since.get(), clock.instant()).toSeconds() - 1;
            throw new Reason.LockedOut(Math.max(0, age)).refusal(authenticated);
        }
    }

    /** A demand that a wrong clock has put in the future could not be met until then. */
    private Instant notAhead(AccountId account, Instant since) {
        Instant now = clock.instant();
        if (since.isBefore(now.plus(ClockHistory.TOLERANCE))) {
            return since;
        }
        change(account, it -> it.withSignOn(it.signOn().map(_ -> now)));
        return now;
    }

    private Optional<Instant> nowIf(boolean isDemanded) {
        return isDemanded ? Optional.of(clock.instant()) : Optional.empty();
    }

    private void change(AccountId account, UnaryOperator<Demands> change) {
        table(account).deleteIfDamaged(account.toString());
        update(account, change);
    }

    private void update(AccountId account, UnaryOperator<Demands> change) {
        table(account)
                .update(
                        account.toString(),
                        row ->
                                Optional.of(change.apply(row.orElse(Demands.NONE)))
                                        .filter(it -> !it.equals(Demands.NONE)));
    }

    private Table<Demands> table(AccountId account) {
        return new Table<>(registry, AccessSections.DEMANDS.of(account), Demands.class);
    }
}
