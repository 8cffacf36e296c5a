package io.culver.node.feature.past.history;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SkipMark;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lists the changes of an account. */
public final class AccountHistory {
    /** Maximum number of UID ranges or annotation names on one line. */
    private static final int SHOWN_RANGES = 20;

    private final AccountOwners owners;
    private final Groups groups;

    /** Where the last pages ended, so that the next ones need not begin at a checkpoint. */
    private final Cache<AccountId, Bookmark> bookmarks =
            Caffeine.newBuilder().maximumSize(PastLimits.BOOKMARKS).executor(Runnable::run).build();

    public AccountHistory(AccountOwners owners, Groups groups) {
        this.owners = owners;
        this.groups = groups;
    }

    /**
     * One change.
     *
     * @param kind the operation in one word
     * @param mailboxes their names at that time: none, one, or source and target
     * @param messages the number of messages that it affected
     * @param uids at most {@link #SHOWN_RANGES} ranges of them; empty if it names no messages
     */
    public record Line(
            Instant time,
            ModSeq seq,
            String kind,
            List<MailboxName> mailboxes,
            long messages,
            String uids,
            Change change,
            Author author) {
        /** The names of the annotations that it changed; their values are private. */
        public List<String> annotations() {
            return change instanceof Change.MetadataChanged it
                    ? it.names().stream().limit(SHOWN_RANGES).map(AnnotationName::value).toList()
                    : List.of();
        }

        /** UIDs and changed flags, an entry of an access control list, or annotations. */
        public String detail() {
            if (change instanceof Change.FlagsChanged it) {
                return uids + " " + flagText(it.change());
            }
            if (change instanceof Change.AclChanged it) {
                return it.entry().name() + " " + it.entry().rights();
            }
            return uids + String.join(" ", annotations());
        }
    }

    /** Selects changes by mailbox and time; an empty field selects all. */
    public record ChangeFilter(
            Optional<MailboxName> mailbox, Optional<Instant> since, Optional<Instant> until) {}

    /**
     * Lists at most {@code limit} of the selected changes, oldest first: those that follow the one
     * {@code after}. Fails with {@code CANNOT} if the past is not kept that long.
     */
    public List<Line> page(
            AccountId account, ChangeFilter filter, Optional<ModSeq> after, int limit) {
        AccountOwner owner = owners.owner(account);
        List<Line> lines = new ArrayList<>();
        PastVisitor writer = writer(owner, filter, lines::add, () -> lines.size() == limit);
        if (after.isEmpty()) {
            owner.replay(filter.since(), writer);
        } else {
            var near = Optional.ofNullable(bookmarks.getIfPresent(account));
            bookmarks.put(account, owners.follow(account, after.get(), near, writer));
        }
        return lines;
    }

    /** As {@link #page}, but the latest change first: those that precede the one {@code before}. */
    public List<Line> latest(
            AccountId account, ChangeFilter filter, Optional<ModSeq> before, int limit) {
        AccountOwner owner = owners.owner(account);
        Deque<Line> lines = new ArrayDeque<>();
        Consumer<Line> keepLatest =
                line -> {
                    lines.addFirst(line);
                    if (lines.size() > limit) {
                        lines.removeLast();
                    }
                };
        PastVisitor writer = writer(owner, filter, keepLatest, () -> false);
        owner.replay(
                filter.since(),
                (state, seq, entry) ->
                        before.map(it -> it.isAfter(seq)).orElse(true)
                                && writer.visit(state, seq, entry));
        return List.copyOf(lines);
    }

    private PastVisitor writer(
            AccountOwner owner, ChangeFilter filter, Consumer<Line> out, BooleanSupplier isFull) {
        var authors = new Authors(owner.current(), groups);
        return (before, seq, entry) -> {
            if (isFull.getAsBoolean()
                    || filter.until().filter(it -> !entry.time().isBefore(it)).isPresent()) {
                return false;
            }
            if (filter.since().filter(entry.time()::isBefore).isEmpty()
                    && !SkipMark.isPartOfSkip(entry.change())) {
                var at = new PastChange(before, seq, entry);
                Line line = line(at, authors.of(at));
                if (filter.mailbox().map(line.mailboxes::contains).orElse(true)) {
                    out.accept(line);
                }
            }
            return true;
        };
    }

    /** The line of one change. */
    public static Line line(PastChange at, Author author) {
        Change change = at.entry().change();
        Summary it = summarize(at.before(), change);
        return new Line(
                at.time(), at.seq(), it.kind, it.mailboxes, it.messages, it.uids, change, author);
    }

    /** A change without its time and position. */
    private record Summary(String kind, List<MailboxName> mailboxes, long messages, String uids) {}

    private static Summary summarize(AccountState before, Change change) {
        Function<MailboxId, MailboxName> name = id -> before.requireMailbox(id).name();
        return switch (change) {
            case Change.MailboxesCreated it -> ofMailboxes("create", it.created().getLast().name());
            case Change.MailboxDeleted it -> {
                MailboxState mailbox = before.requireMailbox(it.mailbox());
                yield new Summary(
                        "delete", List.of(mailbox.name()), mailbox.messages().count(), "");
            }
            case Change.MailboxesRenamed it -> ofMailboxes("rename", it.from(), it.to());
            case Change.InboxEmptied it ->
                    ofMessages(
                            "rename",
                            it.uids(),
                            name.apply(it.inbox()),
                            it.created().getLast().name());
            case Change.Subscribed it -> ofMailboxes("subscribe", it.name());
            case Change.Unsubscribed it -> ofMailboxes("unsubscribe", it.name());
            case Change.MessagesAppended it ->
                    ofMessages("append", it.uids(), name.apply(it.mailbox()));
            case Change.MessageReplaced it ->
                    ofMessages("replace", UidSet.of(it.uid()), name.apply(it.mailbox()));
            case Change.FlagsChanged it ->
                    ofMessages("store", it.changed(), name.apply(it.mailbox()));
            case Change.MessagesExpunged it ->
                    ofMessages("expunge", it.uids(), name.apply(it.mailbox()));
            case Change.MessagesCopied it ->
                    ofMessages(
                            "copy",
                            it.sourceUids(),
                            name.apply(it.source()),
                            name.apply(it.target()));
            case Change.MessagesMoved it ->
                    ofMessages(
                            "move",
                            it.sourceUids(),
                            name.apply(it.source()),
                            name.apply(it.target()));
            case Change.EmailIdsReserved it -> new Summary("reserve", List.of(), it.count(), "");
            case Change.UidValidityRenewed _, Change.LifeBegun _ -> ofMailboxes("resync");
            case Change.QuotaChanged _ -> ofMailboxes("quota");
            case Change.MetadataChanged it ->
                    new Summary("metadata", it.mailbox().map(name).stream().toList(), 0, "");
            case Change.AclChanged it -> ofMailboxes("acl", name.apply(it.mailbox()));
        };
    }

    private static Summary ofMailboxes(String kind, MailboxName... mailboxes) {
        return new Summary(kind, List.of(mailboxes), 0, "");
    }

    private static Summary ofMessages(String kind, UidSet uids, MailboxName... mailboxes) {
        return new Summary(kind, List.of(mailboxes), uids.size(), uidList(uids));
    }

    private static String uidList(UidSet uids) {
        if (uids.rangeCount() <= SHOWN_RANGES) {
            return uids.toString();
        }
        UidSet.Builder first = UidSet.builder();
        uids.ranges().subList(0, SHOWN_RANGES).forEach(it -> first.add(it.first(), it.last()));
        return first.build() + ",…";
    }

    private static String flagText(FlagChange change) {
        return switch (change) {
            case FlagChange.Replace(var flags) -> "=" + flags;
            case FlagChange.ReplacePermitted(var flags, _) -> "=" + flags;
            case FlagChange.Add(var flags) -> "+" + flags;
            case FlagChange.Remove(var flags) -> "-" + flags;
        };
    }
}
