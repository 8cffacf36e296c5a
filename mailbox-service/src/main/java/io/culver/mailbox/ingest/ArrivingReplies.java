package io.culver.mailbox.ingest;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.ThreadId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Keeps replies in the threads of their parents. All replies that arrive together cost one read and
 * one write, and other messages nothing. For one thread.
 */
public final class ArrivingReplies {
    /** For the replies of a guest. A parent that is not among them can only split a thread. */
    private static final int PARENTS_READ = 100;

    private final MessageStore store;
    private final AccountId account;
    private final SequencedMap<EmailId, ThreadIds> replies = new LinkedHashMap<>();

    public ArrivingReplies(MessageStore store, AccountId account) {
        this.store = store;
        this.account = account;
    }

    /** Notes a message, and returns the thread that follows from its header alone. */
    @CanIgnoreReturnValue
    public ThreadId add(EmailId email, MessageMeta meta) {
        ThreadIds ids = ThreadIds.in(meta);
        if (ids.root().isPresent()) {
            replies.put(email, ids);
        }
        if (replies.size() > ThreadLinks.SLOTS / 4) {
            replies.pollFirstEntry(); // of a whole account, the newest ones get replies
        }
        return ids.thread(email);
    }

    /**
     * Gives new messages the threads of their parents, and links them.
     *
     * @param readable for a guest, the mailboxes that they may read. A parent elsewhere does not
     *     count, as the thread would show that it exists
     */
    public void join(List<NewMessage> messages, Optional<Supplier<List<MailboxState>>> readable) {
        if (replies.isEmpty()) {
            return;
        }
        Map<Long, ThreadId> known = new HashMap<>();
        store.threads()
                .find(
                        account,
                        replies.values().stream()
                                .flatMap(ThreadIds::all)
                                .map(ThreadLinks::slot)
                                .collect(Collectors.toSet()))
                .forEach(it -> known.put(it.message(), it.thread()));
        known.keySet()
                .retainAll(
                        replies.values().stream()
                                .flatMap(ThreadIds::all)
                                .collect(Collectors.toSet()));
        if (readable.isPresent() && !known.isEmpty()) {
            known.keySet().retainAll(repliesIn(readable.get().get(), Set.copyOf(known.values())));
        }
        messages.replaceAll(it -> {
            ThreadIds ids = replies.get(it.email());
            if (ids == null) {
                return it;
            }
            ThreadId thread =
                    ids.all()
                            .flatMap(id -> Stream.ofNullable(known.get(id)))
                            .findFirst()
                            .orElse(it.thread());
            ids.own().ifPresent(own -> known.put(own, thread));
            return new NewMessage(
                    it.email(), it.size(), it.flags(), it.internalDate(), it.sentDate(), thread);
        });
        link(messages.stream());
    }

    /** The hashes of the Message-IDs of the newest messages of some threads. */
    private Set<Long> repliesIn(List<MailboxState> mailboxes, Set<ThreadId> threads) {
        List<EmailId> emails =
                mailboxes.stream()
                        .flatMap(it -> NewMessage.stream(it.messages().all()))
                        .filter(it -> threads.contains(it.thread()))
                        .map(NewMessage::email)
                        .distinct()
                        .sorted(Comparator.comparingLong(EmailId::value).reversed())
                        .limit(PARENTS_READ)
                        .toList();
        return store.get(account, emails).found().values().stream()
                .map(StoredMeta::decode)
                .flatMap(it -> ThreadIds.in(it).own().stream())
                .collect(Collectors.toSet());
    }

    /** Links the noted replies to the threads that they have in an account from another store. */
    public void link(AccountState state) {
        link(state.mailboxes().stream().flatMap(it -> NewMessage.stream(it.messages().all())));
    }

    /** Links the noted replies to the threads that they have among these messages. */
    public void link(Stream<NewMessage> messages) {
        if (replies.isEmpty()) {
            return;
        }
        messages.flatMap(message -> takeLink(message).stream())
                .gather(Gatherers.windowFixed(MailboxLimits.IDS_PER_CALL))
                .forEach(batch -> store.threads().put(account, bySlot(batch)));
    }

    /**
     * Forgets a noted reply, so that its copies are not linked again. Absent for other messages,
     * and for a reply without a Message-ID.
     */
    private Optional<ThreadLinks.Link> takeLink(NewMessage message) {
        return Optional.ofNullable(replies.remove(message.email()))
                .flatMap(ThreadIds::own)
                .map(own -> new ThreadLinks.Link(own, message.thread()));
    }

    /** Of two links for one slot, the later one replaces the other, as in the store. */
    private static Map<Integer, ThreadLinks.Link> bySlot(List<ThreadLinks.Link> links) {
        return links.stream()
                .collect(
                        Collectors.toMap(
                                link -> ThreadLinks.slot(link.message()),
                                link -> link,
                                (_, later) -> later));
    }
}
