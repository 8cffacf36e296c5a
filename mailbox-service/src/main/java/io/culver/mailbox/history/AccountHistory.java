package io.culver.mailbox.history;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.FlagChange;
import io.culver.model.LoginName;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Origin;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Lists the changes of an account for the operator. */
public final class AccountHistory {
    /** Maximum number of UID ranges or annotation names on one line. */
    private static final int SHOWN_RANGES = 20;

    private final AccountOwners owners;
    private final Groups groups;

    public AccountHistory(AccountOwners owners, Groups groups) {
        this.owners = owners;
        this.groups = groups;
    }

    /**
     * One change.
     *
     * @param kind the operation in one word
     * @param mailbox its name at that time; {@code from -> to} for two mailboxes
     * @param messages the number of messages that it affected
     * @param detail UIDs and changed flags, or the names of annotations
     * @param user who made it, if they used a mailbox of another user; else empty
     * @param origin the session in which it was made
     */
    public record Line(
            Instant time,
            ModSeq seq,
            String kind,
            String mailbox,
            long messages,
            String detail,
            String user,
            Origin origin) {}

    /** Selects changes by mailbox and time; an empty field selects all. */
    public record ChangeFilter(
            Optional<MailboxName> mailbox, Optional<Instant> since, Optional<Instant> until) {}

    /**
     * Lists the selected changes, oldest first. Fails with {@code CANNOT} if the past is not kept
     * that long.
     */
    public void list(AccountId account, ChangeFilter filter, Consumer<Line> out) {
        AccountOwner owner = owners.owner(account);
        var writer = new LineWriter(filter, users(owner.current()), out);
        var _ = owner.replay(filter.since(), writer);
    }

    /** The users in groups with which mailboxes are shared. */
    private Map<AccountId, LoginName> users(AccountState account) {
        Map<AccountId, LoginName> users = new HashMap<>();
        account.mailboxes().stream()
                .flatMap(it -> it.acl().groups().stream())
                .distinct()
                .forEach(group -> users.putAll(groups.accounts(group)));
        return users;
    }

    /** Passes on the selected changes. */
    private record LineWriter(
            ChangeFilter filter, Map<AccountId, LoginName> users, Consumer<Line> out)
            implements PastVisitor {
        @Override
        public boolean visit(AccountState before, ModSeq seq, Entry entry) {
            if (filter.until().filter(it -> !entry.time().isBefore(it)).isPresent()) {
                return false;
            }
            boolean isSelected = filter.since().filter(entry.time()::isBefore).isEmpty();
            if (isSelected) {
                Summary summary = summarize(before, entry.change());
                boolean isOther =
                        filter.mailbox()
                                .filter(it -> !summary.mailboxes.contains(it.value()))
                                .isPresent();
                if (!isOther) {
                    out.accept(summary.at(entry, seq, user(before, entry.actor())));
                }
            }
            return true;
        }

        /** The login name by which the account was shared with the user, or their present one. */
        private String user(AccountState account, Actor actor) {
            return switch (actor) {
                case Actor.Owner _ -> "";
                case Actor.Guest user ->
                        account.mailboxes().stream()
                                .flatMap(it -> it.acl().entries().stream())
                                .map(AclEntry::identifier)
                                .filter(it -> it instanceof AclIdentifier.User && it.includes(user))
                                .map(AclIdentifier::name)
                                .findFirst()
                                .orElseGet(() -> nameOf(user.account()));
            };
        }

        private String nameOf(AccountId user) {
            LoginName name = users.get(user);
            return name == null ? user.toString() : name.value();
        }
    }

    /** A change without its time and position. */
    private record Summary(String kind, List<String> mailboxes, long messages, String detail) {
        Line at(Entry entry, ModSeq seq, String user) {
            return new Line(
                    entry.time(),
                    seq,
                    kind,
                    String.join(" -> ", mailboxes),
                    messages,
                    detail,
                    user,
                    entry.origin());
        }
    }

    private static Summary summarize(AccountState before, Change change) {
        return switch (change) {
            case Change.MailboxesCreated it ->
                    ofMailboxes("create", it.created().getLast().name().value());
            case Change.MailboxDeleted it ->
                    new Summary(
                            "delete", List.of(name(before, it.mailbox())), count(before, it), "");
            case Change.MailboxesRenamed it ->
                    ofMailboxes("rename", it.from().value(), it.to().value());
            case Change.InboxEmptied it ->
                    ofMessages("rename", it.uids(), name(before, it.inbox()), last(it.created()));
            case Change.Subscribed it -> ofMailboxes("subscribe", it.name().value());
            case Change.Unsubscribed it -> ofMailboxes("unsubscribe", it.name().value());
            case Change.MessagesAppended it ->
                    ofMessages("append", it.uids(), name(before, it.mailbox()));
            case Change.MessageReplaced it ->
                    ofMessages("replace", UidSet.of(it.uid()), name(before, it.mailbox()));
            case Change.FlagsChanged it ->
                    new Summary(
                            "store",
                            List.of(name(before, it.mailbox())),
                            it.changed().size(),
                            uidList(it.changed()) + " " + flagText(it.change()));
            case Change.MessagesExpunged it ->
                    ofMessages("expunge", it.uids(), name(before, it.mailbox()));
            case Change.MessagesCopied it ->
                    ofMessages(
                            "copy",
                            it.sourceUids(),
                            name(before, it.source()),
                            name(before, it.target()));
            case Change.MessagesMoved it ->
                    ofMessages(
                            "move",
                            it.sourceUids(),
                            name(before, it.source()),
                            name(before, it.target()));
            case Change.EmailIdsReserved it -> new Summary("reserve", List.of(), it.count(), "");
            case Change.UidValidityRenewed _ -> new Summary("resync", List.of(), 0, "");
            case Change.QuotaChanged _ -> new Summary("quota", List.of(), 0, "");
            case Change.MetadataChanged it ->
                    new Summary(
                            "metadata",
                            it.mailbox().map(id -> name(before, id)).stream().toList(),
                            0,
                            names(it));
            case Change.AclChanged it ->
                    new Summary(
                            "acl",
                            List.of(name(before, it.mailbox())),
                            0,
                            it.entry().name() + " " + it.entry().rights());
        };
    }

    /** The names of the annotations; their values are private. */
    private static String names(Change.MetadataChanged change) {
        return change.names().stream()
                .limit(SHOWN_RANGES)
                .map(AnnotationName::value)
                .collect(Collectors.joining(" "));
    }

    private static Summary ofMailboxes(String kind, String... mailboxes) {
        return new Summary(kind, List.of(mailboxes), 0, "");
    }

    private static Summary ofMessages(String kind, UidSet uids, String... mailboxes) {
        return new Summary(kind, List.of(mailboxes), uids.size(), uidList(uids));
    }

    private static String name(AccountState before, MailboxId mailbox) {
        return before.mailbox(mailbox).map(it -> it.name().value()).orElse("");
    }

    private static String last(List<NewMailbox> created) {
        return created.getLast().name().value();
    }

    private static long count(AccountState before, Change.MailboxDeleted change) {
        return before.mailbox(change.mailbox())
                .map(MailboxState::messages)
                .map(it -> it.count())
                .orElse(0L);
    }

    /** The UIDs, at most {@link #SHOWN_RANGES} ranges of them. */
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
