package io.culver.node.feature.past.timeline;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Tells by their headers whether two messages are versions of one note or draft, with a bounded
 * number of reads.
 */
final class VersionNames {
    private static final Set<MetaPart> PARTS = Set.of(MetaPart.LISTED_FIELDS);
    private static final Names NONE = new Names("", "", "", "");

    /** Saves have neighbouring ids, which are read together. */
    private static final int AT_ONCE = 32;

    /**
     * Reads for a mailbox that has shown no version, so that a busy one leaves enough for others.
     */
    private static final int FRUITLESS_READS = 8;

    /**
     * @param note what Apple's programs keep through all versions
     */
    private record Names(String note, String messageId, String subject, String to) {}

    private final MessageStore messages;
    private final AccountId account;
    private final Map<EmailId, Names> known = new HashMap<>();
    private final Map<MailboxId, Integer> fruitless = new HashMap<>();
    private int reads;

    VersionNames(MessageStore messages, AccountId account) {
        this.messages = messages;
        this.account = account;
    }

    boolean areOfOne(EmailId upload, EmailId old, boolean isDraft, MailboxId mailbox) {
        Names next = of(upload, mailbox);
        if (next.note.isEmpty() && !isDraft) {
            return false;
        }
        fruitless.remove(mailbox);
        Names former = of(old, mailbox);
        return isSame(next.note, former.note)
                || (isDraft
                        && (isSame(next.messageId, former.messageId)
                                || (isSame(next.subject, former.subject)
                                        && next.to.equals(former.to))));
    }

    /**
     * Whether a message can have been made from a draft: it has its subject or its recipients, or
     * only adds to them.
     */
    boolean continues(EmailId upload, EmailId draft, MailboxId mailbox) {
        fruitless.remove(mailbox);
        Names former = of(draft, mailbox);
        Names next = of(upload, mailbox);
        return isSame(next.subject, former.subject)
                || isSame(next.to, former.to)
                || isSame(next.messageId, former.messageId)
                || (next.subject.startsWith(former.subject) && next.to.startsWith(former.to));
    }

    private static boolean isSame(String one, String other) {
        return !one.isEmpty() && one.equals(other);
    }

    private Names of(EmailId email, MailboxId mailbox) {
        if (!known.containsKey(email)
                && reads < TimelineLimits.VERSION_READS
                && fruitless.merge(mailbox, 1, Integer::sum) <= FRUITLESS_READS) {
            reads++;
            List<EmailId> wanted =
                    LongStream.range(email.value(), email.value() + AT_ONCE)
                            .mapToObj(EmailId::new)
                            .toList();
            MetaPage page = messages.get(account, wanted, PARTS);
            for (EmailId it : wanted.subList(0, page.covered())) {
                known.put(
                        it,
                        Optional.ofNullable(page.found().get(it))
                                .flatMap(meta -> meta.parts(PARTS).header())
                                .map(VersionNames::names)
                                .orElse(NONE));
            }
        }
        return known.getOrDefault(email, NONE);
    }

    private static Names names(Octets octets) {
        HeaderBlock header = HeaderBlock.of(octets.toArray());

        return new Names(
                value(header, "X-Universally-Unique-Identifier"),
                value(header, "Message-ID"),
                value(header, "Subject"),
                value(header, "To"));
    }

    private static String value(HeaderBlock header, String name) {
        String value = header.first(name).map(HeaderField::text).orElse("").strip();
        return value.substring(0, Math.min(value.length(), 200));
    }
}
