package io.culver.model;

/**
 * A later life of an account: its log went on from a state that may not have been its last, as
 * after a restore. It skips all numbers that another life can have given.
 *
 * @param follows the last entry that it has kept from the life before
 * @param first its own first entry, by which it is known
 * @param skippedEmail the first email id that is skipped
 * @param renews whether it began with a new UIDVALIDITY for all mailboxes
 */
public record Life(
        ModSeq follows, ModSeq first, EmailId skippedEmail, EmailId firstEmail, boolean renews) {
    /** The first numbers of a life after a gap are one above a multiple of this. */
    private static final long GAP_STEP = 1024;

    public Life {
        if (!first.isAfter(follows) || firstEmail.value() < skippedEmail.value()) {
            throw new IllegalArgumentException("a life cannot go back");
        }
    }

    /** The lowest first number for a life after a gap that is above this one. */
    public static long afterGap(long number) {
        return Math.ceilDiv(number, GAP_STEP) * GAP_STEP + 1;
    }

    /** This number, or the next if it would make a life look like one after a gap. */
    public static long notAfterGap(long number) {
        return number % GAP_STEP == 1 ? number + 1 : number;
    }

    /**
     * Whether it began after a gap in the store's heartbeat, when usually nothing was lost. Its
     * numbers show that, as version 0.7 would drop a further field.
     */
    public boolean isAfterGap() {
        return !renews && first.value() % GAP_STEP == 1 && firstEmail.value() % GAP_STEP == 1;
    }

    boolean skips(ModSeq seq) {
        return seq.isAfter(follows) && first.isAfter(seq);
    }

    boolean skips(EmailId email) {
        return email.value() >= skippedEmail.value() && email.value() < firstEmail.value();
    }
}
