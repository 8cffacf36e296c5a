package io.culver.mailbox.email;

import io.culver.model.MailboxId;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds up what threads contribute to the counts of mailboxes. RFC 8621 §2 */
final class MailboxCounts {
    private final Optional<MailboxId> trash;
    private final Map<MailboxId, Sum> sums = new HashMap<>();

    /** Numbers the threads as they are added. */
    private long thread;

    private static final class Sum {
        private long emails;
        private long unreadEmails;
        private long threads;
        private long unreadThreads;
        private long lastThread;
    }

    MailboxCounts(Optional<MailboxId> trash, Map<MailboxId, EmailMailbox.Counts> known) {
        this.trash = trash;
        known.forEach((id, counts) -> {
            Sum it = sum(id);
            it.emails = counts.emails();
            it.unreadEmails = counts.unreadEmails();
            it.threads = counts.threads();
            it.unreadThreads = counts.unreadThreads();
        });
    }

    private Sum sum(MailboxId mailbox) {
        return sums.computeIfAbsent(mailbox, _ -> new Sum());
    }

    /** Adds whole threads, or with the sign -1 subtracts them. */
    MailboxCounts add(List<EmailRow> emails, int sign) {
        List<EmailRow> sorted = new ArrayList<>(emails);
        sorted.sort(Comparator.comparingLong(it -> it.thread().value()));
        int first = 0;
        for (int end = 1; end <= sorted.size(); end++) {
            if (end == sorted.size()
                    || !sorted.get(end).thread().equals(sorted.get(first).thread())) {
                addThread(sorted.subList(first, end), sign);
                first = end;
            }
        }
        return this;
    }

    /** What is in Trash counts as a thread of its own. */
    private void addThread(List<EmailRow> emails, int sign) {
        thread++;
        boolean isUnreadInTrash = false;
        boolean isUnreadElsewhere = false;
        for (EmailRow email : emails) {
            for (MailboxId it : email.mailboxes()) {
                isUnreadInTrash |= isTrash(it) && email.isUnread();
                isUnreadElsewhere |= !isTrash(it) && email.isUnread();
            }
        }
        for (EmailRow email : emails) {
            for (MailboxId mailbox : email.mailboxes()) {
                Sum it = sum(mailbox);
                it.emails += sign;
                it.unreadEmails += email.isUnread() ? sign : 0;
                if (it.lastThread != thread) {
                    it.lastThread = thread;
                    it.threads += sign;
                    it.unreadThreads +=
                            (isTrash(mailbox) ? isUnreadInTrash : isUnreadElsewhere) ? sign : 0;
                }
            }
        }
    }

    private boolean isTrash(MailboxId mailbox) {
        return trash.isPresent() && trash.get().equals(mailbox);
    }

    /** Without empty mailboxes. */
    Map<MailboxId, EmailMailbox.Counts> result() {
        Map<MailboxId, EmailMailbox.Counts> all = new HashMap<>();
        sums.forEach((id, it) -> {
            if (it.emails > 0) {
                all.put(
                        id,
                        new EmailMailbox.Counts(
                                it.emails, it.unreadEmails, it.threads, it.unreadThreads));
            }
        });
        return all;
    }
}
