package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import io.culver.model.ThreadId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps the mail of a restored folder apart from the rest of the account, as JMAP changes all
 * copies of an email together. A message that the account still has becomes a duplicate, with
 * another email id and thread. A lost one keeps both, and so is no longer missing.
 */
final class SeparateEmails {
    private final AccountOwner owner;
    private final RestoreMail.Duplicates duplicates;
    private final MailboxName folder;
    private final Set<MailboxName> targets = new HashSet<>();

    /** The emails that had several copies, which are one email in the folder, too. */
    private final EmailSet repeated = new EmailSet();

    /** The duplicates that the folder has of these. */
    private final Map<EmailId, EmailId> known = new HashMap<>();

    SeparateEmails(
            AccountOwner owner,
            RestoreMail.Duplicates duplicates,
            MailboxName folder,
            Map<MailboxName, MailboxState> sources) {
        this.owner = owner;
        this.duplicates = duplicates;
        this.folder = folder;
        targets.addAll(sources.keySet());
        var all = new EmailSet();
        sources.values().stream()
                .flatMap(SeparateEmails::messages)
                .map(NewMessage::email)
                .forEach(it -> (all.contains(it) ? repeated : all).add(it));
    }

    private static Stream<NewMessage> messages(MailboxState mailbox) {
        return NewMessage.stream(mailbox.messages().all());
    }

    /**
     * Whether a mailbox has the first messages of the past one, and never had others. If so, later
     * mailboxes share its duplicates.
     */
    boolean adopt(AccountState now, MailboxState mailbox, MailboxState past) {
        long count = mailbox.messages().count();
        if (mailbox.uidNext().value() != count + 1 || count > past.messages().count()) {
            return false;
        }
        Map<EmailId, EmailId> found = new HashMap<>();
        Iterator<NewMessage> originals = messages(past).iterator();
        for (Iterator<NewMessage> copies = messages(mailbox).iterator(); copies.hasNext(); ) {
            NewMessage copy = copies.next();
            NewMessage original = originals.next();
            if (copy.email().equals(original.email())) {
                continue;
            }
            if (!copy.likeness().equals(duplicate(now, original, copy.email()).likeness())) {
                return false;
            }
            if (repeated.contains(original.email())) {
                found.put(original.email(), copy.email());
            }
        }
        known.putAll(found);
        return true;
    }

    /** The messages as the folder gets them. Stores the contents of duplicates. */
    List<NewMessage> of(List<NewMessage> batch) {
        AccountState now = owner.current();
        EmailSet live = outside(now, IdSet.of(batch.stream().mapToLong(it -> it.email().value())));
        Map<EmailId, NewMessage> needed = new LinkedHashMap<>();
        batch.stream()
                .filter(it -> live.contains(it.email()) && !known.containsKey(it.email()))
                .forEach(it -> needed.put(it.email(), it));
        Map<EmailId, EmailId> stored = duplicates.of(owner.account(), needed.values());
        List<NewMessage> separate = new ArrayList<>();
        for (NewMessage it : batch) {
            EmailId id = (known.containsKey(it.email()) ? known : stored).get(it.email());
            separate.add(id == null ? it : duplicate(now, it, id));
        }
        return separate;
    }

    /** Those of the emails that are in other mailboxes than the restored ones. */
    private EmailSet outside(AccountState now, IdSet emails) {
        var found = new EmailSet();
        now.mailboxes().stream()
                .filter(it -> !targets.contains(it.name()))
                .flatMap(it -> it.messages().segments().stream())
                .forEach(it ->
                        it.withEmails(emails).stream().mapToObj(it::email).forEach(found::add));
        return found;
    }

    /** Each run derives the same thread, so the duplicates of a conversation stay together. */
    private NewMessage duplicate(AccountState now, NewMessage it, EmailId id) {
        long place = now.mailbox(folder).map(mailbox -> mailbox.id().value()).orElse(0L);
        byte[] seed =
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(place)
                        .putLong(it.thread().value())
                        .array();
        var thread = new ThreadId(UUID.nameUUIDFromBytes(seed).getMostSignificantBits());
        return new NewMessage(id, it.size(), it.flags(), it.internalDate(), it.sentDate(), thread);
    }
}
