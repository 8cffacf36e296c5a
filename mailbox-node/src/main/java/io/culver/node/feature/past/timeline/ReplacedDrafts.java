package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the drafts and notes that nobody misses: a program has stored a new version, or the sent
 * message, and then deleted the draft.
 */
final class ReplacedDrafts {
    /** The last message that each device has stored, until it has replaced a draft. */
    private final Map<Device, Stored> stored = new HashMap<>();

    private final EmailSet replaced = new EmailSet();

    private record Stored(EmailId email, Instant time) {}

    private final Versions versions;

    private final VersionNames names;

    ReplacedDrafts(VersionNames names) {
        this.names = names;
        this.versions = new Versions(names);
    }

    static boolean isDraft(NewMessage message, MailboxState mailbox) {
        return message.flags().contains(Flag.DRAFT)
                || DiscardedMail.roleOf(mailbox).equals(Optional.of(SpecialUse.DRAFTS));
    }

    /** Returns the old versions that were deleted just before. */
    EmailSet appended(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        EmailSet old = versions.uploaded(at, mailbox, messages);
        replaced.addAll(old);
        if (old.isEmpty() && at.entry().origin() instanceof Origin.Login && messages.size() == 1) {
            stored.values().removeIf(it -> isOld(it, at));
            stored.put(Device.of(at.entry()), new Stored(messages.getFirst().email(), at.time()));
        }
        return old;
    }

    private static boolean isOld(Stored it, PastChange at) {
        return at.time().isAfter(it.time.plus(TimelineLimits.DRAFT_TIME));
    }

    /** The replaced drafts among the contents of messages that are being deleted. */
    EmailSet among(PastChange at, MailboxState mailbox, List<SelectedRows> rows, EmailSet emails) {
        if (emails.size() == 1 && !stored.isEmpty()) {
            NewMessage message = NewMessage.all(rows).getFirst();
            Device device = Device.of(at.entry());
            Stored newer = stored.get(device);
            if (isDraft(message, mailbox)
                    && newer != null
                    && !isOld(newer, at)
                    && !newer.email.equals(message.email())
                    && names.continues(newer.email, message.email(), mailbox.id())
                    && replaced.add(message.email())) {
                stored.remove(device);
                versions.forget(newer.email);
            }
        }
        replaced.addAll(versions.deleted(at, mailbox, rows, emails.minus(replaced)));
        return emails.intersect(replaced);
    }
}
