package io.culver.mailbox.domain;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.EmailId;
import io.culver.model.Life;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides the numbers with which an account goes on from a state that may not be its last. They
 * follow the clock, as a fixed step would give the same numbers to two lives from one backup. A
 * pure function.
 */
public final class NewLife {
    private final Instant now;
    private final Duration sinceLastEntry;

    private NewLife(AccountState state, Instant now) {
        this.now = now;
        sinceLastEntry =
                state.window()
                        .lastTime()
                        .map(it -> advance(Duration.between(it, now)))
                        .orElse(Duration.ZERO);
    }

    /** An entry from a clock that was ahead has no age, but later lives must still differ. */
    private static Duration advance(Duration age) {
        return age.isNegative()
                ? Duration.ofMillis(Math.floorMod(age.toMillis(), LifeLimits.CYCLE.toMillis()))
                : age;
    }

    /**
     * The first change of the new life.
     *
     * @param given the highest numbers that another life is known to have given
     * @param renews whether all mailboxes get a new UIDVALIDITY
     */
    public static Change.LifeBegun of(
            AccountState state, AccountState.Counters given, boolean renews, Instant now) {
        var next = new NewLife(state, now);
        AccountState.Counters own = state.counters();
        var life =
                new Life(
                        own.seq(),
                        new ModSeq(next.number(own.seq().value(), given.seq().value())),
                        state.nextEmail(),
                        new EmailId(next.number(own.nextEmail(), given.nextEmail())),
                        renews);
        Set<MailboxId> renewed =
                state.mailboxes().stream()
                        .filter(_ -> renews)
                        .map(MailboxState::id)
                        .collect(Collectors.toSet());
        return new Change.LifeBegun(
                life,
                new MailboxId(next.number(own.nextMailbox(), given.nextMailbox())),
                new Change.UidValidityRenewed(
                        next.uidValidity(own.lastUidValidity(), given.lastUidValidity()), renewed),
                0);
    }

    /**
     * The first change after a forced promotion. It keeps UIDVALIDITY if all mailboxes have room to
     * skip UIDs.
     *
     * @param mayLackALife whether the other site may have begun a life that this one does not know.
     *     That one has skipped less than all numbers of the clock
     */
    public static Change.LifeBegun afterPromotion(
            AccountState state, boolean renews, boolean mayLackALife, Instant now) {
        long uids = skippedUids(state);
        boolean keeps =
                !renews
                        && !mayLackALife
                        && state.mailboxes().stream()
                                .allMatch(it ->
                                        it.uidNext().value() + uids + LifeLimits.UIDS
                                                <= Integer.MAX_VALUE);
        long beyond =
                mayLackALife
                        ? Math.max(0, Duration.between(LifeLimits.EPOCH, now).toMillis())
                                        * LifeLimits.NUMBERS_PER_MILLISECOND
                                + 2 * LifeLimits.NUMBERS
                        : 0;
        AccountState.Counters own = state.counters();
        var given =
                new AccountState.Counters(
                        new ModSeq(own.seq().value() + beyond),
                        own.nextMailbox() + beyond,
                        own.nextEmail() + beyond,
                        Math.max(own.lastUidValidity(), now.getEpochSecond())
                                + (mayLackALife ? 3 : 1) * LifeLimits.UID_VALIDITIES,
                        own.lives());
        Change.LifeBegun life = of(state, given, !keeps, now);
        return new Change.LifeBegun(
                life.life(), life.nextMailbox(), life.renewed(), keeps ? uids : 0);
    }

    /** One lost command can have moved all messages. */
    public static long skippedUids(AccountState state) {
        return LifeLimits.UIDS + state.messageCount();
    }

    /** Numbers above the clock's, as another server may have given them, advance as fast. */
    private long number(long own, long given) {
        long ofClock =
                Duration.between(LifeLimits.EPOCH, now).toMillis()
                        * LifeLimits.NUMBERS_PER_MILLISECOND;
        long advanced = own + sinceLastEntry.toMillis() * LifeLimits.NUMBERS_PER_MILLISECOND;
        return Life.notAfterGap(Math.max(ofClock, Math.max(advanced, given) + LifeLimits.NUMBERS));
    }

    /**
     * Without room above another server's value, a lower one must do: programs compare for
     * equality.
     */
    private UidValidity uidValidity(long own, long given) {
        long ofClock = now.getEpochSecond() + LifeLimits.UID_VALIDITIES;
        long above = Math.max(own + sinceLastEntry.toSeconds(), given) + 1;
        return new UidValidity(above > Uid.MAX ? ofClock : Math.max(ofClock, above));
    }
}
