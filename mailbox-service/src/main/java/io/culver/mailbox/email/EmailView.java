package io.culver.mailbox.email;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.NamedStates;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.ListedMailbox;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import io.culver.model.SpecialUse;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One state of an account as one user sees it. An email exists while it has a copy without \Deleted
 * in a mailbox that the user may read. RFC 8621 §4.1.1
 */
public final class EmailView {
    private static final Comparator<EmailRow> BY_ID =
            Comparator.comparingLong(it -> it.id().value());

    private final AccountUse use;
    private final AccountState account;
    private final EntryHash hash;
    private final Permissions permissions;

    /** By ascending id. */
    private final Map<MailboxId, MailboxState> readable = new LinkedHashMap<>();

    EmailView(AccountUse use, NamedStates.Named named) {
        this.use = use;
        account = named.state();
        hash = named.hash();
        permissions = new Permissions(account, use.actor());
        account.mailboxes().stream()
                .filter(it ->
                        permissions.rightsOn(it).contains(Right.LOOKUP)
                                && permissions.rightsOn(it).contains(Right.READ))
                .sorted(Comparator.comparingLong(it -> it.id().value()))
                .forEach(it -> readable.put(it.id(), it.as(use.actor())));
    }

    /** Fails with {@code NO_SUCH_ACCOUNT} for a guest who may read nothing. */
    EmailView requireReadable() {
        if (isOfGuest() && readable.isEmpty()) {
            throw MailException.noSuchAccount();
        }
        return this;
    }

    public AccountUse use() {
        return use;
    }

    public AccountState account() {
        return account;
    }

    public EmailState state() {
        return isOfGuest()
                ? GuestState.of(account, use.actor())
                : EmailViews.stateOf(new EntryId(account.seq(), hash));
    }

    boolean isOfGuest() {
        return use.actor() instanceof Actor.Guest;
    }

    /** Those of a guest on all mailboxes, the same on each node. */
    String rights() {
        return use.actor() instanceof Actor.Owner
                ? ""
                : permissions.list().stream()
                        .map(it -> it.id().orElseThrow().value() + it.rights().toString())
                        .collect(Collectors.joining());
    }

    public Map<MailboxId, MailboxState> readable() {
        return readable;
    }

    Optional<MailboxId> trash() {
        return readable.values().stream()
                .filter(it ->
                        !it.name().isInbox() && it.use().equals(Optional.of(SpecialUse.TRASH)))
                .map(MailboxState::id)
                .findFirst();
    }

    /** In the order of their names. */
    List<EmailMailbox> mailboxes(Map<MailboxId, EmailMailbox.Counts> counts) {
        List<ListedMailbox> all =
                permissions.list().stream()
                        .filter(it -> it.id().isPresent())
                        .map(this::withUse)
                        .toList();
        Map<MailboxName, MailboxId> ids =
                all.stream()
                        .collect(
                                Collectors.toMap(ListedMailbox::name, it -> it.id().orElseThrow()));
        return all.stream()
                .map(it ->
                        new EmailMailbox(
                                it,
                                it.name().parent().map(ids::get),
                                use.actor() instanceof Actor.Owner
                                        ? MailboxEdits.sortOrder(account.requireMailbox(it.name()))
                                        : 0,
                                counts.getOrDefault(
                                        it.id().orElseThrow(), EmailMailbox.Counts.NONE)))
                .toList();
    }

    /**
     * IMAP hides special uses from guests, as it lists their own beside them. In JMAP, each account
     * has its roles.
     */
    private ListedMailbox withUse(ListedMailbox it) {
        return new ListedMailbox(
                it.name(),
                it.id(),
                account.requireMailbox(it.name()).use(),
                it.isSubscribed(),
                it.rights());
    }

    /** The visible copies among some rows of a mailbox. */
    public static List<SelectedRows> copies(
            MailboxState mailbox, Function<Segment, BitSet> wanted) {
        List<SelectedRows> found = new ArrayList<>();
        List<Segment> segments = mailbox.messages().segments();
        for (int i = 0; i < segments.size(); i++) {
            BitSet rows = wanted.apply(segments.get(i));
            segments.get(i).keepUndeleted(rows);
            if (!rows.isEmpty()) {
                found.add(new SelectedRows(i, segments.get(i), rows));
            }
        }
        return found;
    }

    /**
     * Emails by ascending id.
     *
     * @param wanted must select all copies of an email, or none
     */
    public List<EmailRow> emails(Function<Segment, BitSet> wanted) {
        List<EmailRow> copies = new ArrayList<>();
        for (MailboxState mailbox : readable.values()) {
            List<MailboxId> place = List.of(mailbox.id());
            for (SelectedRows some : copies(mailbox, wanted)) {
                Segment it = some.segment();
                some.rows().stream()
                        .forEach(row ->
                                copies.add(
                                        new EmailRow(
                                                it.email(row),
                                                it.thread(row),
                                                place,
                                                it.flags().get(row),
                                                it.size(row).octets(),
                                                it.arrival(row))));
            }
        }
        copies.sort(BY_ID);
        List<EmailRow> emails = new ArrayList<>(copies.size());
        for (EmailRow it : copies) {
            emails.add(
                    !emails.isEmpty() && emails.getLast().id().equals(it.id())
                            ? emails.removeLast().plus(it)
                            : it);
        }
        return emails;
    }
}
