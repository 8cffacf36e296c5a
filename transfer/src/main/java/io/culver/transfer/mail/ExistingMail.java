package io.culver.transfer.mail;

import io.culver.model.DataSize;
import io.culver.model.MailboxSnapshot;
import io.culver.transfer.grpc.AccountMail;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The contents that a mailbox had before an import. Each accounts for one message of the source.
 *
 * <p>Only messages of the sizes that the source has are read, until that has cost as much as
 * reading all of them. So a small import into a large mailbox is as cheap as one into an empty
 * mailbox.
 */
final class ExistingMail {
    /** Reading this many messages in a row takes about as long as looking up one size. */
    private static final int MESSAGES_PER_LOOKUP = 250;

    private final AccountMail mail;
    private final MailboxSnapshot mailbox;

    /** How many messages have each content, as far as they were read. */
    private final Map<String, Integer> contents = new HashMap<>();

    private final Set<DataSize> sizes = new HashSet<>();
    private final Set<DataSize> lookedUp = new HashSet<>();
    private final Map<String, Integer> claimed = new HashMap<>();
    private boolean isComplete;

    /**
     * @param mailbox from before the import added a message
     */
    ExistingMail(AccountMail mail, MailboxSnapshot mailbox) {
        this.mail = mail;
        this.mailbox = mailbox;
    }

    /** Whether a message has this size. Messages of other sizes need not be hashed. */
    boolean has(DataSize size) {
        if (!isComplete && lookedUp.add(size)) {
            isComplete = lookedUp.size() > mailbox.uids().size() / MESSAGES_PER_LOOKUP;
            if (isComplete) {
                contents.clear();
                mail.digests(mailbox, (row, digest) -> add(row.size(), digest));
            } else {
                mail.digests(mailbox, size, (_, digest) -> add(size, digest));
            }
        }
        return sizes.contains(size);
    }

    private void add(DataSize size, String digest) {
        sizes.add(size);
        contents.merge(digest, 1, Integer::sum);
    }

    /** Claims a message with this content and size. False if all of them are claimed. */
    boolean claim(DataSize size, String digest) {
        boolean isLeft =
                has(size) && contents.getOrDefault(digest, 0) > claimed.getOrDefault(digest, 0);
        if (isLeft) {
            exclude(digest);
        }
        return isLeft;
    }

    /** Keeps a message with this content, if there is one, from being claimed. */
    void exclude(String digest) {
        claimed.merge(digest, 1, Integer::sum);
    }
}
