package io.culver.node.feature.past;

import io.culver.mailbox.domain.Change;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.FlagChange;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.frame.access.SupportConsent;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One change of an account.
 *
 * @param mailbox by the name that it had; the source, if there is a target
 * @param messages the number of messages that it affected
 * @param uids the first 20 ranges of them, as IMAP writes them
 * @param annotations the names of the first 20 that were set or removed
 * @param consentUntil the end of a consent; absent if it was withdrawn
 */
public record HistoryChange(
        Instant time,
        long modSeq,
        Kind kind,
        Optional<MailboxName> mailbox,
        Optional<MailboxName> target,
        long messages,
        Optional<String> uids,
        Optional<FlagEdit> flags,
        List<String> annotations,
        Optional<Sharing> sharing,
        Optional<Instant> consentUntil,
        ChangeAuthor by) {
    /** What was done; most are the commands of IMAP. */
    public enum Kind {
        CREATE,
        DELETE,
        RENAME,
        SUBSCRIBE,
        UNSUBSCRIBE,
        APPEND,
        REPLACE,
        STORE,
        EXPUNGE,
        COPY,
        MOVE,
        /** Culver reserved email ids. Nobody sees that. */
        RESERVE,
        RESYNC,
        QUOTA,
        METADATA,
        ACL,
        CONSENT
    }

    /** A change of flags. */
    public record FlagEdit(Mode mode, List<String> names) {
        /** What happens with the named flags. */
        public enum Mode {
            ADD,
            REMOVE,
            REPLACE
        }

        static FlagEdit of(FlagChange change) {
            Mode mode =
                    switch (change) {
                        case FlagChange.Add _ -> Mode.ADD;
                        case FlagChange.Remove _ -> Mode.REMOVE;
                        case FlagChange.Replace _, FlagChange.ReplacePermitted _ -> Mode.REPLACE;
                    };
            return new FlagEdit(mode, ListedMessage.names(change.flags()));
        }

        String text() {
            return switch (mode) {
                case ADD -> "+" + names;
                case REMOVE -> "-" + names;
                case REPLACE -> "=" + names;
            };
        }
    }

    /** The new rights of a user, of a group, or without both of anyone. RFC 4314 §2 */
    public record Sharing(
            Optional<LoginName> user, Optional<GroupName> group, boolean negative, String rights) {
        static Sharing of(AclEntry entry) {
            AclIdentifier who = entry.identifier();
            return new Sharing(
                    who instanceof AclIdentifier.User it
                            ? Optional.of(it.login())
                            : Optional.empty(),
                    who instanceof AclIdentifier.Group it
                            ? Optional.of(it.group())
                            : Optional.empty(),
                    entry.isNegative(),
                    entry.rights().toString());
        }

        String text() {
            String who =
                    user.or(() -> group.map(GroupName::identifier))
                            .map(LoginName::value)
                            .orElse(AclIdentifier.ANYONE);
            return (negative ? AclEntry.NEGATIVE : "") + who + " " + rights;
        }
    }

    static HistoryChange of(AccountHistory.Line line, ChangeAuthor by) {
        Change change = line.change();
        Optional<Change.MetadataChanged> consent =
                change instanceof Change.MetadataChanged it
                                && it.mailbox().isEmpty()
                                && it.values().containsKey(SupportConsent.NAME)
                        ? Optional.of(it)
                        : Optional.empty();
        return new HistoryChange(
                line.time(),
                line.seq().value(),
                consent.isPresent()
                        ? Kind.CONSENT
                        : Kind.valueOf(line.kind().toUpperCase(Locale.ROOT)),
                line.mailboxes().stream().findFirst(),
                line.mailboxes().stream().skip(1).findFirst(),
                line.messages(),
                Optional.of(line.uids()).filter(it -> !it.isEmpty()),
                change instanceof Change.FlagsChanged it
                        ? Optional.of(FlagEdit.of(it.change()))
                        : Optional.empty(),
                line.annotations(),
                change instanceof Change.AclChanged it
                        ? Optional.of(Sharing.of(it.entry()))
                        : Optional.empty(),
                consent.flatMap(it ->
                                it.values().getOrDefault(SupportConsent.NAME, Optional.empty()))
                        .flatMap(SupportConsent::parse),
                by);
    }

    /** Time, mod-sequence, kind, mailbox, number of messages, details, and the name of a guest. */
    String text() {
        String where =
                mailbox.map(it -> "\"" + it + target.map(to -> " -> " + to).orElse("") + '"')
                        .orElse("-");
        return "%s %s %s %s %s %s"
                        .formatted(time, modSeq, TextForms.format(kind), where, messages, detail())
                        .strip()
                + by.guestText();
    }

    private String detail() {
        if (kind == Kind.CONSENT) {
            return consentUntil.map(it -> "until " + it).orElse("withdrawn");
        }
        return uids.orElse("")
                + flags.map(it -> " " + it.text()).orElse("")
                + sharing.map(Sharing::text).orElse("")
                + String.join(" ", annotations);
    }
}
