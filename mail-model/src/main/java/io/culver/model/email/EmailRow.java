package io.culver.model.email;

import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.ThreadId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the copies of a message say about its email. RFC 8621 §4.1.1
 *
 * @param mailboxes ascending, and not empty
 * @param received in seconds since 1970-01-01T00:00:00Z
 */
public record EmailRow(
        EmailId id,
        ThreadId thread,
        List<MailboxId> mailboxes,
        Flags keywords,
        long size,
        long received) {
    /** With a further copy. */
    public EmailRow plus(EmailRow copy) {

        return new EmailRow(
                id,
                thread,
                Stream.concat(mailboxes.stream(), copy.mailboxes.stream()).distinct().toList(),
                merged(keywords, copy.keywords),
                size,
                received);
    }

    /** RFC 8621 §2 */
    public boolean isUnread() {
        return !keywords.contains(Flag.SEEN) && !keywords.contains(Flag.DRAFT);
    }

    /** An email is seen if all its copies are, and has each other keyword of any copy. */
    public static Flags merged(Flags one, Flags other) {
        Flags all = one.plus(other);
        return one.contains(Flag.SEEN) && other.contains(Flag.SEEN)
                ? all
                : all.minus(Flags.of(Flag.SEEN));
    }
}
