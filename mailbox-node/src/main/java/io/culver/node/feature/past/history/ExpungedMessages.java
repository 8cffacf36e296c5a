package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.AccessControlList;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the messages that were expunged, each with the flags that it had last. */
final class ExpungedMessages implements PastVisitor {
    private static final UidSet ALL = UidSet.of(new Uid(1), new Uid(Uid.MAX));

    private final RestoreMail.DeletedMessageFilter filter;
    private final Instant since;
    private final Map<EmailId, NewMessage> expunged = new LinkedHashMap<>();
    private final Map<EmailId, Expunge> expunges = new HashMap<>();

    /** When messages left a mailbox, and its rights then. */
    private record Expunge(Instant time, AccessControlList acl) {}

    /**
     * Starts with no messages.
     *
     * @param since ignores messages that were expunged earlier
     */
    ExpungedMessages(RestoreMail.DeletedMessageFilter filter, Instant since) {
        this.filter = filter;
        this.since = since;
    }

    /** In the order in which they were first expunged. */
    Collection<NewMessage> messages() {
        return expunged.values();
    }

    /** Notes who could read these of the messages, which return to one mailbox. */
    void addReaders(EmailSet selected, MailboxName home, FormerReaders readers) {
        expunges.forEach((email, it) -> {
            if (selected.contains(email)) {
                readers.add(home, it.acl, it.time);
            }
        });
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        if (entry.time().isAfter(since)) {
            add(before, entry.time(), entry.change());
        }
        return true;
    }

    private void add(AccountState before, Instant time, Change change) {
        switch (change) {
            case Change.MessagesExpunged it -> add(before, time, it.mailbox(), it.uids());
            case Change.MessageReplaced it -> add(before, time, it.mailbox(), UidSet.of(it.uid()));
            case Change.MailboxDeleted it -> add(before, time, it.mailbox(), ALL);
            case Change.MailboxesCreated _,
                    Change.MailboxesRenamed _,
                    Change.InboxEmptied _,
                    Change.Subscribed _,
                    Change.Unsubscribed _,
                    Change.MessagesAppended _,
                    Change.FlagsChanged _,
                    Change.MessagesCopied _,
                    Change.MessagesMoved _,
                    Change.EmailIdsReserved _,
                    Change.UidValidityRenewed _,
                    Change.LifeBegun _,
                    Change.QuotaChanged _,
                    Change.MetadataChanged _,
                    Change.AclChanged _ -> {}
        }
    }

    private void add(AccountState before, Instant time, MailboxId id, UidSet uids) {
        MailboxState mailbox = before.mailbox(id).orElseThrow();
        if (filter.mailbox().filter(it -> !it.equals(mailbox.name())).isPresent()) {
            return;
        }
        var expunge = new Expunge(time, mailbox.acl());
        for (NewMessage it : NewMessage.all(mailbox.messages().select(uids))) {
            if (filter.email().filter(email -> !email.equals(it.email())).isEmpty()) {
                expunged.put(it.email(), it);
                expunges.put(it.email(), expunge);
            }
        }
        if (expunged.size() > RetentionLimits.UNDELETED_MESSAGES) {
            throw MailboxLimit.UNDELETED_MESSAGES.refusal();
        }
    }
}
