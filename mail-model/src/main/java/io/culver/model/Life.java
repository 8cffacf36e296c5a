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
    public Life {
        if (!first.isAfter(follows) || firstEmail.value() < skippedEmail.value()) {
            throw new IllegalArgumentException("a life cannot go back");
        }
    }

    boolean skips(ModSeq seq) {
        return seq.isAfter(follows) && first.isAfter(seq);
    }

    boolean skips(EmailId email) {
        return email.value() >= skippedEmail.value() && email.value() < firstEmail.value();
    }
}
