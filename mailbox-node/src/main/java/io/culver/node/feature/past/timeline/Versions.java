package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the notes and drafts of which the same device has stored a new version in the same mailbox,
 * just before or after it deleted them. Their headers say which belong together, so several can be
 * saved at once.
 */
final class Versions {
    private record Place(Device device, MailboxId mailbox) {}

    private record Half(EmailId email, boolean isDraft, Instant time) {}

    private final VersionNames names;
    private final Map<Place, Deque<Half>> uploads = new HashMap<>();
    private final Map<Place, Deque<Half>> deletions = new HashMap<>();

    Versions(VersionNames names) {
        this.names = names;
    }

    /** Returns the deleted messages that these replace. */
    EmailSet uploaded(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        var replaced = new EmailSet();
        for (Half upload : halves(at, mailbox, messages.stream())) {
            Deque<Half> deleted = recent(deletions, at, mailbox);
            Optional<Half> old =
                    deleted.stream().filter(it -> replaces(upload, it, mailbox)).findFirst();
            if (old.isPresent()) {
                deleted.remove(old.get());
                replaced.add(old.get().email);
            } else {
                remember(recent(uploads, at, mailbox), upload);
            }
        }
        return replaced;
    }

    /**
     * Returns those of the messages that are replaced already. They are being marked, expunged or
     * moved to Trash.
     */
    EmailSet deleted(
            PastChange at, MailboxState mailbox, List<SelectedRows> rows, EmailSet emails) {
        var replaced = new EmailSet();
        if (emails.size() > TimelineLimits.VERSIONS) {
            return replaced;
        }
        Deque<Half> uploaded = recent(uploads, at, mailbox);
        uploaded.removeIf(it -> emails.contains(it.email));
        for (Half old :
                halves(
                        at,
                        mailbox,
                        NewMessage.stream(rows).filter(it -> emails.contains(it.email())))) {
            Optional<Half> next =
                    uploaded.stream().filter(it -> replaces(it, old, mailbox)).findFirst();
            if (next.isEmpty()) {
                Deque<Half> deleted = recent(deletions, at, mailbox);
                deleted.removeIf(it -> it.email.equals(old.email));
                remember(deleted, old);
            } else {
                replaced.add(old.email);
                // Different drafts can have one subject, so each upload replaces only one.
                uploaded.removeIf(it -> old.isDraft && it.equals(next.get()));
            }
        }
        return replaced;
    }

    /** This upload has replaced a draft already. */
    void forget(EmailId upload) {
        uploads.values().forEach(halves -> halves.removeIf(it -> it.email.equals(upload)));
    }

    private boolean replaces(Half upload, Half old, MailboxState mailbox) {
        return names.areOfOne(upload.email, old.email, old.isDraft, mailbox.id());
    }

    private static List<Half> halves(
            PastChange at, MailboxState mailbox, Stream<NewMessage> messages) {
        return at.entry().origin() instanceof Origin.Login
                ? messages.limit(TimelineLimits.VERSIONS)
                        .map(it ->
                                new Half(
                                        it.email(), ReplacedDrafts.isDraft(it, mailbox), at.time()))
                        .toList()
                : List.of();
    }

    private static Deque<Half> recent(
            Map<Place, Deque<Half>> halves, PastChange at, MailboxState mailbox) {
        Instant oldest = at.time().minus(TimelineLimits.DRAFT_TIME);
        halves.values().removeIf(it -> it.isEmpty() || it.getLast().time.isBefore(oldest));
        Deque<Half> here =
                halves.computeIfAbsent(
                        new Place(Device.of(at.entry()), mailbox.id()), _ -> new ArrayDeque<>());
        here.removeIf(it -> it.time.isBefore(oldest));
        return here;
    }

    private static void remember(Deque<Half> halves, Half next) {
        halves.add(next);
        if (halves.size() > TimelineLimits.VERSIONS) {
            halves.removeFirst();
        }
    }
}
