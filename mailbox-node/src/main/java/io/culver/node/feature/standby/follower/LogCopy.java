package io.culver.node.feature.standby.follower;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.ingest.ArrivingReplies;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.LogFollower;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.transfer.move.AccountPart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;

/**
 * Brings the log and the contents of one account up to those of the other site. A first copy begins
 * with the oldest state that is retained there, and then follows as any other.
 */
public record LogCopy(
        StandbyNode node, Primary primary, AccountId account, boolean isFirst, Watcher watcher) {
    /** Each call can end the work by throwing. */
    public interface Watcher {
        /** The other site could not send this content. Its entry is not appended yet. */
        void missing(EmailId email);

        default void beforeAppending(Entry entry) {}

        /** Entries will follow this state. Not called for a first copy. */
        default void continuesFrom(AccountState outline) {}

        /** More work follows. The first state has its contents up to this email id. */
        default void progress(long copied) {}

        /** Whether it wants {@link #progress} after the next content, to end the work there. */
        default boolean isOverdue() {
            return false;
        }
    }

    private AccountLog log() {
        return node.store().accountLog();
    }

    /** Absent before the copy has begun. */
    public Optional<EntryId> end() {
        return log().head(account)
                .flatMap(head -> head.hash().map(it -> new EntryId(head.seq(), it)));
    }

    /**
     * Copies the first state, unless that is done.
     *
     * @param copied as an earlier attempt has reported it
     */
    public void begin(long copied) {
        boolean isNew = end().isEmpty();
        if (isNew) {
            node.owners().shipped(account).begin(primary.snapshot(account, false));
        }
        if (node.owners().statuses().isFollowing(account)) {
            AccountState first = node.owners().wholeState(account).readAny().state();
            ArrivingReplies replies = replies();
            PrimitiveIterator.OfLong emails =
                    NewContents.of(first).stream().filter(it -> isNew || it > copied).iterator();
            while (emails.hasNext()) {
                List<EmailId> some = new ArrayList<>();
                while (emails.hasNext() && some.size() < SiteLimits.PER_CALL) {
                    some.add(new EmailId(emails.nextLong()));
                }
                fetch(some, replies);
                watcher.progress(some.getLast().value());
            }
            replies.link(first);
            log().setStatus(account, Head.Status.FOLLOWING, Head.Status.OPEN);
            node.owners().claimAllRecent(account, first);
        }
    }

    private ArrivingReplies replies() {
        return new ArrivingReplies(node.store().messages(), account);
    }

    /** Fetches those of these contents that this site lacks. */
    public void fetch(List<EmailId> emails) {
        fetch(emails, replies());
    }

    private void fetch(List<EmailId> emails, ArrivingReplies replies) {
        var fetch = new ContentCopy(node, account, replies, watcher::missing, node::copied);
        fetch.fetch(primary, emails, List.of(), next -> reportIfOverdue(fetch, next.value() - 1));
    }

    /** Each turn stores at least one content, so that the copy ends. */
    private void reportIfOverdue(ContentCopy fetch, long copied) {
        if (fetch.hasStored() && watcher.isOverdue()) {
            fetch.finishWrites();
            watcher.progress(copied);
        }
    }

    /**
     * Appends entries until the log has reached this one.
     *
     * @param fetched the next entries, if the caller has them
     */
    public void follow(ModSeq last, List<Octets> fetched) {
        follow(end().orElseThrow(), last, fetched, List.of());
    }

    /** The same from a known end, with the contents that have come with the entries. */
    void follow(
            EntryId known, ModSeq last, List<Octets> fetched, List<AccountPart.Content> brought) {
        List<Octets> entries = fetched;
        for (EntryId end = known; last.isAfter(end.seq()); ) {
            if (entries.isEmpty()) {
                entries = primary.account(account, Optional.of(end), false).entries();
            }
            if (entries.isEmpty()) {
                throw new MailException(
                        MailError.UNAVAILABLE, "Its log was replaced while it was fetched");
            }
            end =
                    new EntryId(
                            new Page(this, entries).append(brought),
                            EntryHash.of(entries.getLast()));
            entries = List.of();
            if (last.isAfter(end.seq())) {
                watcher.progress(0);
            }
        }
    }

    /**
     * Deletes the log with all contents, also under legal hold: then it must be packed, or an
     * unfinished copy, or without mail.
     */
    public void remove() {
        if (log().head(account).isPresent()) {
            node.owners().statuses().close(account);
        }
        Runnable pause = () -> node.pause(Duration.ZERO);
        DeletionGuard.whileCopyingAnew(
                account, () -> node.owners().retention().remove(account, pause::run));
    }

    /**
     * Some entries. A content is stored after the entry that reserves its id, so that sweeping
     * finds it, and before the entry that uses it.
     */
    private static final class Page {
        private final LogCopy copy;
        private final List<Octets> entries;
        private final LogFollower follower;

        /** For each content, the number of entries before its first use. */
        private final Map<EmailId, Integer> contents = new LinkedHashMap<>();

        private final List<NewMessage> messages = new ArrayList<>();
        private AccountState state;
        private int appended;

        Page(LogCopy copy, List<Octets> entries) {
            this.copy = copy;
            this.entries = entries;
            for (int i = 0; i < entries.size(); i++) {
                Entry entry = EntryCodec.decode(entries.get(i)).entry();
                copy.watcher.beforeAppending(entry);
                for (NewMessage it : entry.change().contents()) {
                    contents.putIfAbsent(it.email(), i);
                    messages.add(it);
                }
            }
            follower = copy.node.owners().owner(copy.account).follower();
            state = follower.state();
            if (!copy.isFirst) {
                copy.watcher.continuesFrom(state);
            }
        }

        ModSeq append(List<AccountPart.Content> brought) {
            ArrivingReplies replies = copy.replies();
            try {
                contents.keySet().stream()
                        .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                        .forEach(some -> fetch(some, brought, replies));
            } finally {
                replies.link(
                        messages.stream()); // the next turn does not see what this one has stored
            }
            appendUpTo(entries.size());
            if (!copy.isFirst) {
                copy.node
                        .core()
                        .notices()
                        .added(copy.account, List.copyOf(contents.keySet()), state.seq());
            }
            return state.seq();
        }

        private void fetch(
                List<EmailId> emails, List<AccountPart.Content> brought, ArrivingReplies replies) {
            LongConsumer pace = copy.isFirst ? copy.node::copied : _ -> {};
            var fetch =
                    new ContentCopy(copy.node, copy.account, replies, copy.watcher::missing, pace);
            fetch.fetch(
                    copy.primary,
                    emails,
                    brought,
                    next -> {
                        copy.reportIfOverdue(fetch, 0);
                        reserve(next, fetch);
                    });
        }

        private void reserve(EmailId email, ContentCopy fetch) {
            if (email.value() >= state.nextEmail().value()) {
                fetch.finishWrites();
                appendUpTo(contents.getOrDefault(email, appended));
            }
            if (email.value() >= state.nextEmail().value() || state.lives().skip(email)) {
                throw new MailException(
                        MailError.INVALID, "An entry uses an email id that is not reserved");
            }
        }

        private void appendUpTo(int count) {
            state = follower.append(entries.subList(appended, count));
            appended = count;
        }
    }
}
