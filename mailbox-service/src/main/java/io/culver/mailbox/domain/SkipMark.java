package io.culver.mailbox.domain;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.Octets;
import io.culver.model.Uid;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The annotation that says how an account has skipped its UIDs after the last gap in the store's
 * heartbeat. A mailbox skips with its next message, so its other messages do not change. ADR 0121
 *
 * @param gap the store's age after that gap
 * @param lives how many the account had then
 * @param nextMailbox from this id on, mailboxes are younger than the gap
 * @param floor the lowest UID for new messages
 * @param floors the same for mailboxes whose UIDs are far above those of the others
 */
public record SkipMark(
        long gap, long lives, long nextMailbox, long floor, Map<MailboxId, Long> floors) {
    public static final AnnotationName NAME = new AnnotationName("/private/vendor/culver/skip");

    static final SkipMark NONE = new SkipMark(0, 0, 0, 0, Map.of());

    private static final int FIELDS = 4;

    public SkipMark {
        floors = Map.copyOf(floors);
    }

    /** An account with a value that Culver has not written has never skipped. */
    public static SkipMark of(AccountState state) {
        Octets value = state.annotations().values().get(NAME);
        try {
            return value == null ? NONE : parse(value);
        } catch (IllegalArgumentException _) {
            return NONE;
        }
    }

    private static SkipMark parse(Octets value) {
        String text = value.ascii();
        long[] numbers = Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        if (numbers.length < FIELDS) {
            return NONE;
        }
        Map<MailboxId, Long> floors = new HashMap<>();
        for (int i = FIELDS; i + 1 < numbers.length; i += 2) {
            floors.put(new MailboxId(numbers[i]), numbers[i + 1]);
        }
        return new SkipMark(numbers[0], numbers[1], numbers[2], numbers[3], floors);
    }

    /** The request that stores this mark. */
    public Request.SetMetadata request() {
        var text = new StringBuilder("%s %s %s %s".formatted(gap, lives, nextMailbox, floor));
        floors.keySet().stream()
                .sorted(Comparator.comparingLong(MailboxId::value))
                .forEach(it -> text.append(" %s %s".formatted(it.value(), floors.get(it))));
        Octets value = Octets.ofAscii(text.toString());
        return new Request.SetMetadata(Optional.empty(), Map.of(NAME, Optional.of(value)));
    }

    /** Whether a change is one of the two of a skip, which mean nothing to users. */
    public static boolean isPartOfSkip(Change change) {
        return (change instanceof Change.LifeBegun begun && begun.life().isAfterGap())
                || (change instanceof Change.MetadataChanged it && it.values().containsKey(NAME));
    }

    /** The UID of the next message in a mailbox of this account. */
    public Uid nextUid(AccountState state, MailboxState mailbox) {
        if (mailbox.id().value() >= nextMailbox) {
            return mailbox.uidNext();
        }
        // The former primary of a forced promotion may have given UIDs from the floor on.
        long promotions =
                state.lives().later().stream()
                        .skip(Math.max(0, lives))
                        .filter(it -> !it.renews() && !it.isAfterGap())
                        .count();
        long lowest = floors.getOrDefault(mailbox.id(), floor) + promotions * LifeLimits.UIDS;
        return new Uid(Math.clamp(lowest, mailbox.uidNext().value(), Uid.MAX));
    }
}
