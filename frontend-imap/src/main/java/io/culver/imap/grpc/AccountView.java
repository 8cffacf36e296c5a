package io.culver.imap.grpc;

import io.culver.imap.store.MailboxNamespace;
import io.culver.model.AccountNews;
import io.culver.model.AccountUse;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MailboxStatus;
import io.culver.model.MessageRows;
import io.culver.model.Optionals;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchedMailbox;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a user sees the mailboxes of an account: their own as they are named, those of other users
 * below the login name of their owner. RFC 2342
 *
 * @param prefix before all names; empty for one's own account
 */
record AccountView(AccountUse use, String prefix) {
    /** The low bits of a mailbox id that users see as they are stored. */
    private static final int MAILBOX_BITS = 32;

    /** The same for an email id. */
    private static final int EMAIL_BITS = 36;

    /** The length of the ids that users see: OBJECTID writes up to 18 digits. */
    private static final int SHOWN_BITS = 59;

    static AccountView own(AccountUse use) {
        return new AccountView(use, "");
    }

    static AccountView other(AccountUse use, MailboxNamespace namespace, String login) {
        return new AccountView(use, namespace.prefix() + login + MailboxName.SEPARATOR);
    }

    private boolean isOwn() {
        return prefix.isEmpty();
    }

    boolean contains(MailboxName shown) {
        return shown.value().startsWith(prefix);
    }

    MailboxName toStored(MailboxName shown) {
        return isOwn() ? shown : new MailboxName(shown.value().substring(prefix.length()));
    }

    /** What these branches have of another user's account. */
    List<MailboxBranch> toStoredBranches(List<MailboxBranch> shown) {
        List<MailboxBranch> stored = new ArrayList<>();
        for (MailboxBranch it : shown) {
            if (it.top().filter(this::contains).isPresent()) {
                stored.add(new MailboxBranch(it.top().map(this::toStored), it.isWhole()));
            } else if (prefix.startsWith(
                    it.top().map(top -> top.value() + MailboxName.SEPARATOR).orElse(""))) {
                stored.add(new MailboxBranch(Optional.empty(), it.isWhole()));
            }
        }
        return stored;
    }

    private MailboxName toShown(MailboxName stored) {
        return isOwn() ? stored : new MailboxName(prefix + stored.value());
    }

    /**
     * Accounts number their mailboxes and contents independently. Users see ids that differ: those
     * of others begin with bits that stand for the account. RFC 8474 §4, §5.1
     *
     * <p>After a restore or a forced promotion, stored ids reach into these bits. So the mark flips
     * them, and a shown id does not tell its account.
     */
    private long mark(int idBits) {
        if (isOwn()) {
            return 0;
        }
        long hash = use.account().value().hashCode() & ((1L << (SHOWN_BITS - idBits)) - 1);
        return Math.max(1, hash) << idBits;
    }

    MailboxId toShown(MailboxId stored) {
        return new MailboxId(stored.value() ^ mark(MAILBOX_BITS));
    }

    MailboxId toStored(MailboxId shown) {
        return new MailboxId(shown.value() ^ mark(MAILBOX_BITS));
    }

    EmailId toShown(EmailId stored) {
        return new EmailId(stored.value() ^ mark(EMAIL_BITS));
    }

    EmailId toStored(EmailId shown) {
        return new EmailId(shown.value() ^ mark(EMAIL_BITS));
    }

    List<ContentRange> toStored(List<ContentRange> ranges) {
        return isOwn()
                ? ranges
                : ranges.stream()
                        .map(it -> new ContentRange(toStored(it.email()), it.span()))
                        .toList();
    }

    MessageRows show(MessageRows rows) {
        return isOwn() ? rows : rows.withEmails(it -> toShown(new EmailId(it)).value());
    }

    /** The criteria with the ids that the account knows. */
    SearchCriteria toStored(SearchCriteria criteria) {
        return isOwn() ? criteria : criteria.replace(this::toStoredEmail);
    }

    private SearchCriteria toStoredEmail(SearchCriteria criteria) {
        if (!(criteria instanceof SearchCriteria.HasEmail(var email))) {
            return criteria;
        }
        return email.value() != mark(EMAIL_BITS)
                ? new SearchCriteria.HasEmail(toStored(email))
                : new SearchCriteria.InUids(UidSet.EMPTY);
    }

    /** Empty if the name is too long for this user. */
    Optional<ListedMailbox> show(ListedMailbox listed) {
        try {
            return Optional.of(
                    new ListedMailbox(
                            toShown(listed.name()),
                            listed.id().map(this::toShown),
                            listed.use(),
                            listed.isSubscribed(),
                            listed.rights()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    SearchedMailbox show(SearchedMailbox it) {
        return new SearchedMailbox(
                toShown(it.id()), toShown(it.name()), it.uidValidity(), it.result(), it.at());
    }

    /**
     * The name below which all mailboxes of another user are; empty if none of theirs can be shown.
     */
    Optional<MailboxName> root() {
        return Optionals.ifValid(() -> new MailboxName(quotaRoot()));
    }

    /** All mailboxes of an account share one quota root. RFC 9208 §3.1 */
    String quotaRoot() {
        return isOwn() ? "" : prefix.substring(0, prefix.length() - 1);
    }

    /** The login name of the owner; empty for one's own account. */
    Optional<String> owner() {
        return isOwn()
                ? Optional.empty()
                : Optional.of(
                        prefix.substring(
                                prefix.indexOf(MailboxName.SEPARATOR) + 1, prefix.length() - 1));
    }

    /** Without events of mailboxes whose names are too long for this user. */
    AccountNews show(AccountNews news) {
        return isOwn()
                ? news
                : new AccountNews(
                        news.upTo(),
                        news.isWhole(),
                        news.events().stream().flatMap(it -> show(it).stream()).toList(),
                        news.annotated().stream().flatMap(it -> show(it).stream()).toList(),
                        news.names().stream().flatMap(it -> show(it).stream()).toList());
    }

    private Optional<AccountNews.Event> show(AccountNews.Event it) {
        return shown(it.mailbox())
                .map(name ->
                        new AccountNews.Event(
                                it.at(),
                                it.op(),
                                it.kind(),
                                name,
                                it.before().flatMap(this::shown)));
    }

    private Optional<AccountNews.Annotated> show(AccountNews.Annotated it) {
        return it.mailbox()
                .flatMap(this::shown)
                .map(name ->
                        new AccountNews.Annotated(
                                it.at(), it.op(), Optional.of(name), it.annotations()));
    }

    private Optional<AccountNews.Name> show(AccountNews.Name it) {
        return show(it.listed())
                .map(listed ->
                        new AccountNews.Name(
                                listed, it.hasChildren(), it.status().map(this::show)));
    }

    private Optional<MailboxName> shown(MailboxName stored) {
        return Optionals.ifValid(() -> toShown(stored));
    }

    MailboxStatus show(MailboxStatus it) {
        return new MailboxStatus(
                toShown(it.id()),
                it.uidValidity(),
                it.uidNext(),
                it.highestModSeq(),
                it.messages(),
                it.recent(),
                it.unseen(),
                it.deleted(),
                it.size(),
                it.deletedSize());
    }

    MailboxSnapshot show(MailboxSnapshot it) {
        return new MailboxSnapshot(
                it.at(),
                toShown(it.name()),
                show(it.status()),
                it.uids(),
                it.recentFrom(),
                it.firstUnseen(),
                it.keywords());
    }
}
