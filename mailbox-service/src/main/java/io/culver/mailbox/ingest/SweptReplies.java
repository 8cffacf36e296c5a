package io.culver.mailbox.ingest;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.ThreadId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deletes the links of swept replies, which have hashes of their Message-ID. A link stays while
 * another message has the same Message-ID, as a sent message has that of its draft.
 *
 * @param present the account without the swept messages
 */
public record SweptReplies(MessageStore store, AccountId account, AccountState present) {
    /** To be called before the metas are deleted, as nothing else leads to the links. */
    public void unlink(MetaPage swept) {
        Set<Long> ids = replyIds(swept);
        if (ids.isEmpty()) {
            return;
        }
        Map<Long, ThreadId> links = new HashMap<>();
        store.threads()
                .find(account, slots(ids))
                .forEach(it -> links.put(it.message(), it.thread()));
        links.keySet().retainAll(ids); // later replies may have taken slots over
        List<EmailId> others = links.isEmpty() ? List.of() : newestIn(Set.copyOf(links.values()));
        for (int from = 0; from < others.size() && !links.isEmpty(); ) {
            MetaPage page = store.get(account, others.subList(from, others.size()));
            links.keySet().removeAll(replyIds(page));
            from += page.covered();
        }
        if (!links.isEmpty()) {
            store.threads().delete(account, slots(links.keySet()));
        }
    }

    /** An older message may lose its link, which can only split a thread. */
    private List<EmailId> newestIn(Set<ThreadId> threads) {
        return present.mailboxes().stream()
                .flatMap(it -> NewMessage.stream(it.messages().all()))
                .filter(it -> threads.contains(it.thread()))
                .map(NewMessage::email)
                .distinct()
                .sorted(Comparator.comparingLong(EmailId::value).reversed())
                .limit(MailboxLimits.IDS_PER_CALL)
                .toList();
    }

    private static Set<Long> replyIds(MetaPage page) {
        return page.found().values().stream()
                .flatMap(it -> replyId(it).stream())
                .collect(Collectors.toSet());
    }

    private static Optional<Long> replyId(StoredMeta meta) {
        try {
            ThreadIds ids = ThreadIds.in(meta.decodeListed());
            return ids.own().filter(_ -> ids.root().isPresent());
        } catch (MailException _) {
            return Optional.empty(); // the deletion reports a damaged meta
        }
    }

    private static Set<Integer> slots(Set<Long> ids) {
        return ids.stream().map(ThreadLinks::slot).collect(Collectors.toSet());
    }
}
