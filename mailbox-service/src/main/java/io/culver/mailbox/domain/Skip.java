package io.culver.mailbox.domain;

import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.EmailId;
import io.culver.model.Life;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides the numbers that an account skips after a gap in the store's heartbeat. A pure function.
 * ADR 0121
 *
 * <p>It skips one UID for each second since its last skip, and no fixed number on top. So two skips
 * add up to one over the same time, and the latest start from a snapshot is above all earlier ones,
 * however many outages they had.
 *
 * @param gap the store's age after the gap
 * @param seconds between the gap after which the account has last skipped and this one
 */
public record Skip(AccountState state, long gap, long seconds) {
    /** The first entry: it skips all numbers but UIDs. */
    public Change.LifeBegun life() {
        AccountState.Counters own = state.counters();
        SkipMark before = SkipMark.of(state);
        Set<MailboxId> full =
                state.mailboxes().stream()
                        .filter(it -> !hasRoom(before.nextUid(state, it).value()))
                        .map(MailboxState::id)
                        .collect(Collectors.toSet());
        var life =
                new Life(
                        own.seq(),
                        new ModSeq(number(own.seq().value())),
                        state.nextEmail(),
                        new EmailId(number(own.nextEmail())),
                        !full.isEmpty());
        return new Change.LifeBegun(
                life,
                new MailboxId(number(own.nextMailbox())),
                new Change.UidValidityRenewed(uidValidity(), full),
                0);
    }

    /** The mark for the second entry. */
    public SkipMark mark() {
        SkipMark before = SkipMark.of(state);
        Map<MailboxId, Long> next = new HashMap<>();
        state.mailboxes().forEach(it -> next.put(it.id(), before.nextUid(state, it).value()));
        List<Map.Entry<MailboxId, Long>> highestFirst =
                next.entrySet().stream()
                        .filter(it -> hasRoom(it.getValue()))
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .toList();
        long floor = before.floor();
        Map<MailboxId, Long> floors = new HashMap<>();
        for (Map.Entry<MailboxId, Long> it : highestFirst) {
            if (it.getValue() > before.floor() + LifeLimits.DISTANT_UIDS
                    && floors.size() < LifeLimits.OWN_FLOORS) {
                floors.put(it.getKey(), it.getValue() + seconds);
            } else {
                floor = Math.max(floor, it.getValue() + seconds);
            }
        }
        return new SkipMark(
                gap, state.lives().later().size(), state.counters().nextMailbox(), floor, floors);
    }

    /**
     * No skip takes a mailbox beyond 2^31, where some programs fail, unless it is there already.
     */
    private boolean hasRoom(long next) {
        long end = next > Integer.MAX_VALUE ? Uid.MAX : Integer.MAX_VALUE;
        return next + seconds + LifeLimits.UIDS <= end;
    }

    /**
     * Follows the clock as those of {@link NewLife} do. Numbers above the clock's advance slowly,
     * so that it catches up with them.
     */
    private long number(long own) {
        return Life.afterGap(Math.max(ofClock(gap), own + seconds * LifeLimits.NUMBERS_PER_SECOND));
    }

    /** The number that the clock has reached after a gap. */
    public static long ofClock(long gap) {
        return gap * 1000 * LifeLimits.NUMBERS_PER_MILLISECOND;
    }

    /**
     * Whether a number above the account's can be from a lost time whose clock was ahead. Clients
     * also send numbers just above the highest, and the largest possible one.
     */
    public static boolean mayBeOfLaterSkip(AccountState state, ModSeq seq) {
        long gap = SkipMark.of(state).gap();
        return gap > 0
                && seq.value() > state.seq().value() + LifeLimits.NUMBERS
                && seq.value() < ofClock(gap + 2 * HeartbeatLimits.LONGEST_STEP.toSeconds());
    }

    /** For later mailboxes, too: one with the same name may have been created in the lost time. */
    private UidValidity uidValidity() {
        long ofClock = LifeLimits.EPOCH.getEpochSecond() + gap + LifeLimits.UID_VALIDITIES;
        long above =
                state.counters().lastUidValidity() + 1 + seconds % HeartbeatLimits.TRUSTED_SECONDS;
        return new UidValidity(
                Math.min(Uid.MAX, above > Uid.MAX ? ofClock : Math.max(ofClock, above)));
    }
}
