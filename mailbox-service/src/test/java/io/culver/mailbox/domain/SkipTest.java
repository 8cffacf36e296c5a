package io.culver.mailbox.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.Actor;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SkipTest {
    private static final long DAY = Duration.ofDays(1).toSeconds();
    private static final UidValidity VALIDITY = new UidValidity(7);

    /** An account whose mailboxes have these values of UIDNEXT. */
    private static AccountState account(long... uids) {
        AccountState state = AccountState.EMPTY;
        for (long it : uids) {
            state = plusMailbox(state);
            var id = new MailboxId(state.counters().nextMailbox() - 1);
            state = state.with(state.require(id).skip(it - 1, state.seq()));
        }
        return state;
    }

    private static AccountState plusMailbox(AccountState state) {
        var id = new MailboxId(state.counters().nextMailbox());
        var box =
                new NewMailbox(
                        id,
                        new MailboxName("box" + state.mailboxCount()),
                        VALIDITY,
                        Optional.empty(),
                        false);
        return apply(state, new Change.MailboxesCreated(List.of(box)));
    }

    private static AccountState apply(AccountState state, Change change) {
        var entry =
                new Entry(
                        new OpId(new UUID(0, state.seq().value())),
                        new Request.RenewUidValidity(),
                        LifeLimits.EPOCH.plusSeconds(state.lives().later().size() * DAY),
                        new Actor.Owner(),
                        change);
        ModSeq seq = change instanceof Change.LifeBegun it ? it.life().first() : state.seq().next();
        return state.apply(entry, seq);
    }

    private static AccountState skipped(AccountState before, long gap) {
        long seconds = gap - SkipMark.of(before).gap();
        AccountState state = apply(before, new Skip(before, gap, seconds).life());
        Request.SetMetadata mark = new Skip(state, gap, seconds).mark().request();
        return apply(
                state,
                new Change.MetadataChanged(Optional.empty(), mark.values(), Optional.empty()));
    }

    private static MailboxState box(AccountState state, int index) {
        return state.requireMailbox(new MailboxName("box" + index));
    }

    private static long next(AccountState state, int index) {
        return state.nextUid(box(state, index)).value();
    }

    @Test
    void tenYearsOfDailySkipsUseAsManyUidsAsOneSkip() {
        AccountState state = account(5);
        for (int day = 1; day <= 3650; day++) {
            state = skipped(state, day * DAY);
        }

        assertEquals(5 + 3650 * DAY, next(state, 0));
        assertEquals(next(skipped(account(5), 3650 * DAY), 0), next(state, 0));
        assertEquals(VALIDITY, box(state, 0).uidValidity());
        assertEquals(List.of(), state.lives().deliberate());
    }

    @Test
    void sixtyYearsFitIntoThirtyOneBits() {
        AccountState state = skipped(account(5), 60 * 366 * DAY);

        assertTrue(next(state, 0) < Integer.MAX_VALUE);
        assertEquals(VALIDITY, box(state, 0).uidValidity());
        assertTrue(state.seq().value() < 1L << 53);
    }

    @Test
    void aYoungerMailboxBeginsAtOne() {
        assertEquals(1, next(plusMailbox(skipped(account(5), DAY)), 1));
    }

    @Test
    void importedUidsSkipAsFarAndRaiseNoOthers() {
        AccountState state = skipped(account(5, 1_800_000_000, 3_000_000_000L), DAY);
        state = skipped(state, 2 * DAY);

        assertEquals(5 + 2 * DAY, next(state, 0));
        assertEquals(1_800_000_000 + 2 * DAY, next(state, 1));
        assertEquals(3_000_000_000L + 2 * DAY, next(state, 2));
        assertTrue(state.mailboxes().stream().allMatch(it -> it.uidValidity().equals(VALIDITY)));
    }

    @Test
    void onlyAMailboxWithoutRoomGetsANewUidValidity() {
        AccountState state = skipped(account(5, Integer.MAX_VALUE - 9, Uid.MAX - 9), DAY);

        assertEquals(
                List.of(5 + DAY, Integer.MAX_VALUE - 9L, Uid.MAX - 9),
                List.of(next(state, 0), next(state, 1), next(state, 2)));
        assertEquals(VALIDITY, box(state, 0).uidValidity());
        assertTrue(box(state, 1).uidValidity().value() > VALIDITY.value());
        assertTrue(box(state, 2).uidValidity().value() > VALIDITY.value());
    }

    @Test
    void noOtherLifeLooksLikeOneAfterAGap() {
        AccountState state = apply(account(5), new Skip(account(5), DAY, DAY).life());

        assertTrue(state.lives().later().getLast().isAfterGap());
        assertFalse(
                NewLife.afterPromotion(state, false, false, LifeLimits.EPOCH).life().isAfterGap());
    }

    @Test
    void onlyNumbersThatAWrongClockCanReachCountAsThoseOfALaterSkip() {
        AccountState state = skipped(account(5), DAY);
        ModSeq later = skipped(account(5), 366 * DAY).seq();

        assertTrue(Skip.mayBeOfLaterSkip(state, later));
        assertFalse(Skip.mayBeOfLaterSkip(account(5), later));
        assertFalse(Skip.mayBeOfLaterSkip(state, new ModSeq(state.seq().value() + 1000)));
        assertFalse(Skip.mayBeOfLaterSkip(state, new ModSeq(Long.MAX_VALUE)));
    }
}
