package io.culver.mailbox.domain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccessControlList;
import io.culver.model.AnnotationName;
import io.culver.model.EmailId;
import io.culver.model.ListedMailbox;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Quota;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The state of an account after the entry {@link #seq} of its log: the result of applying all
 * entries up to it. Immutable; versions share what did not change.
 */
public final class AccountState {
    /** The state before the first entry. */
    public static final AccountState EMPTY =
            new AccountState(
                    Counters.BEGIN,
                    TreePMap.empty(),
                    HashTreePMap.empty(),
                    TreePSet.empty(),
                    Usage.NONE,
                    Map.of(),
                    Annotations.NONE,
                    OpWindow.EMPTY);

    private final Counters counters;
    private final TreePMap<MailboxName, MailboxId> names;
    private final HashPMap<MailboxId, MailboxState> mailboxes;
    private final TreePSet<MailboxName> subscriptions;
    private final Usage usage;
    private final Map<QuotaResource, QuotaSetting> quotaSettings;
    private final Annotations annotations;
    private final OpWindow window;

    private AccountState(
            Counters counters,
            TreePMap<MailboxName, MailboxId> names,
            HashPMap<MailboxId, MailboxState> mailboxes,
            TreePSet<MailboxName> subscriptions,
            Usage usage,
            Map<QuotaResource, QuotaSetting> quotaSettings,
            Annotations annotations,
            OpWindow window) {
        this.counters = counters;
        this.names = names;
        this.mailboxes = mailboxes;
        this.subscriptions = subscriptions;
        this.usage = usage;
        this.quotaSettings = quotaSettings;
        this.annotations = annotations;
        this.window = window;
    }

    /**
     * The numbers from which an account assigns ids.
     *
     * @param seq of the last entry
     * @param lastUidValidity the highest UIDVALIDITY of any mailbox so far
     */
    public record Counters(
            ModSeq seq, long nextMailbox, long nextEmail, long lastUidValidity, Lives lives) {
        static final Counters BEGIN = new Counters(ModSeq.ZERO, 1, 1, 0, Lives.FIRST);

        Counters at(ModSeq last) {
            return new Counters(last, nextMailbox, nextEmail, lastUidValidity, lives);
        }

        Counters after(NewMailbox it) {
            return new Counters(
                    seq, it.id().value() + 1, nextEmail, it.uidValidity().value(), lives);
        }

        Counters after(UidValidity last) {
            return new Counters(seq, nextMailbox, nextEmail, last.value(), lives);
        }

        Counters after(Change.LifeBegun it) {
            return new Counters(
                    seq,
                    it.nextMailbox().value(),
                    it.life().firstEmail().value(),
                    lastUidValidity,
                    lives.plus(it.life()));
        }

        Counters after(EmailId first, int count) {
            return new Counters(seq, nextMailbox, first.value() + count, lastUidValidity, lives);
        }
    }

    /** A state as read from a checkpoint. */
    public static AccountState of(
            Counters counters,
            Collection<MailboxState> mailboxes,
            Collection<MailboxName> subscriptions,
            Map<QuotaResource, QuotaSetting> quotaSettings,
            Annotations annotations,
            OpWindow window) {
        AccountState state =
                new AccountState(
                        counters,
                        TreePMap.empty(),
                        HashTreePMap.empty(),
                        TreePSet.from(subscriptions),
                        Usage.NONE,
                        Map.copyOf(quotaSettings),
                        annotations,
                        window);
        for (MailboxState mailbox : mailboxes) {
            state = state.with(mailbox);
        }
        return state;
    }

    public ModSeq seq() {
        return counters.seq();
    }

    public Counters counters() {
        return counters;
    }

    public Lives lives() {
        return counters.lives();
    }

    /** The first email id that was not reserved yet. */
    public EmailId nextEmail() {
        return new EmailId(counters.nextEmail());
    }

    /** The UID of the next message in a mailbox: UIDNEXT, unless the mailbox has yet to skip. */
    public Uid nextUid(MailboxState mailbox) {
        return SkipMark.of(this).nextUid(this, mailbox);
    }

    public Optional<MailboxState> mailbox(MailboxId id) {
        return Optional.ofNullable(mailboxes.get(id));
    }

    public Optional<MailboxState> mailbox(MailboxName name) {
        return Optional.ofNullable(names.get(name)).flatMap(this::mailbox);
    }

    /** The mailbox with this id. Fails with {@code NO_SUCH_MAILBOX} if there is none. */
    public MailboxState requireMailbox(MailboxId id) {
        return mailbox(id).orElseThrow(AccountState::noSuchMailbox);
    }

    /** The mailbox of this name. Fails with {@code NO_SUCH_MAILBOX} if there is none. */
    @CanIgnoreReturnValue
    public MailboxState requireMailbox(MailboxName name) {
        return mailbox(name).orElseThrow(AccountState::noSuchMailbox);
    }

    static MailException noSuchMailbox() {
        return new MailException(MailError.NO_SUCH_MAILBOX, "No such mailbox");
    }

    public Collection<MailboxState> mailboxes() {
        return mailboxes.values();
    }

    public int mailboxCount() {
        return mailboxes.size();
    }

    /** The number of messages in all mailboxes. */
    public long messageCount() {
        return usage.messages();
    }

    public boolean isSubscribed(MailboxName name) {
        return subscriptions.contains(name);
    }

    public Collection<MailboxName> subscriptions() {
        return subscriptions;
    }

    /** The quota settings of this account that differ from the standard. */
    public Map<QuotaResource, QuotaSetting> quotaSettings() {
        return quotaSettings;
    }

    public boolean wantsLossNotices() {
        return !annotations().values().containsKey(AnnotationName.NO_LOSS_NOTICES);
    }

    /** Whether the account belongs to no user. */
    public boolean isSharedAccount() {
        return annotations().values().containsKey(AnnotationName.SHARED_ACCOUNT);
    }

    /** The annotations of the account itself, which IMAP calls server annotations. RFC 5464 §3.1 */
    public Annotations annotations() {
        return annotations;
    }

    /** Those of all mailboxes. */
    public Stream<AccessControlList> acls() {
        return mailboxes.values().stream().map(MailboxState::acl);
    }

    /** The size of all annotations, including those of mailboxes. */
    public long annotationOctets() {
        return annotations.octets()
                + mailboxes.values().stream()
                        .map(MailboxState::annotations)
                        .mapToLong(Annotations::octets)
                        .sum();
    }

    /** The size of what users have seen, in ranges of UIDs. */
    public long seenRanges() {
        return mailboxes.values().stream()
                .flatMap(it -> it.ownSeen().stream())
                .mapToLong(OwnSeen::ranges)
                .sum();
    }

    /** The number of entries in the access control lists of all mailboxes. */
    public long aclEntries() {
        return mailboxes.values().stream().mapToLong(it -> it.acl().entries().size()).sum();
    }

    /**
     * The usage and limits of the account.
     *
     * @param standard limits for resources without a setting
     */
    public Quota quota(QuotaLimits standard) {
        return new Quota(
                Map.of(
                        QuotaResource.STORAGE, usage.octets(),
                        QuotaResource.MESSAGE, usage.messages(),
                        QuotaResource.MAILBOX, (long) mailboxCount()),
                limits(standard, quotaSettings));
    }

    /** The limits of an account with these settings. */
    public static QuotaLimits limits(
            QuotaLimits standard, Map<QuotaResource, QuotaSetting> settings) {
        QuotaLimits set = standard.with(settings);
        QuotaSetting mailboxes =
                set.of(QuotaResource.MAILBOX)
                        .map(it -> Math.min(it, MailboxLimits.MAILBOXES))
                        .<QuotaSetting>map(QuotaSetting.AtMost::new)
                        .orElseGet(QuotaSetting.Unlimited::new);
        return set.with(Map.of(QuotaResource.MAILBOX, mailboxes));
    }

    public OpWindow window() {
        return window;
    }

    /** Whether the answer to a request that was committed after this time may have been dropped. */
    boolean mayHaveDroppedAnswersSince(Instant time) {
        List<OpWindow.Remembered> remembered = window.toList();
        boolean hasAll = remembered.size() == seq().value(); // every entry has an answer
        return !hasAll && remembered.getFirst().time().isAfter(time);
    }

    /** All mailboxes and all subscribed names, in the order of their names. */
    public List<ListedMailbox> list() {
        TreePSet<MailboxName> all = subscriptions.plusAll(names.keySet());
        return all.stream().map(this::listed).toList();
    }

    /** The names of mailboxes below one, or of all, in their order. Finds the first at once. */
    Stream<MailboxName> mailboxesBelow(Optional<MailboxName> top) {
        return below(top, names::ceilingKey, names::higherKey);
    }

    /** The same for subscribed names. */
    Stream<MailboxName> subscriptionsBelow(Optional<MailboxName> top) {
        return below(top, subscriptions::ceiling, subscriptions::higher);
    }

    private static Stream<MailboxName> below(
            Optional<MailboxName> top,
            Function<MailboxName, @Nullable MailboxName> ceiling,
            Function<MailboxName, @Nullable MailboxName> higher) {
        Optional<MailboxName> least =
                top.isPresent() ? top.get().leastChild() : Optional.of(MailboxName.LEAST);
        return Stream.iterate(least.map(ceiling), Optional::isPresent, it -> it.map(higher))
                .map(Optional::orElseThrow)
                .takeWhile(it -> top.map(it::isBelow).orElse(true));
    }

    /** What LIST shows of a name, whether or not the mailbox exists. */
    ListedMailbox listed(MailboxName name) {
        Optional<MailboxState> mailbox = mailbox(name);
        return new ListedMailbox(
                name,
                mailbox.map(MailboxState::id),
                mailbox.flatMap(MailboxState::use),
                isSubscribed(name));
    }

    /** The names of the mailboxes below this one, at any depth. */
    List<MailboxName> namesBelow(MailboxName name) {
        return mailboxesBelow(Optional.of(name)).toList();
    }

    /** Whether an entry with this change and number can be the next one. */
    public boolean isFollowedBy(Change change, ModSeq seq) {
        return change instanceof Change.LifeBegun it
                ? it.life().follows().equals(seq()) && it.life().first().equals(seq)
                : seq.equals(seq().next());
    }

    /** The state after the entry, which must be the next one of the log. */
    public AccountState apply(Entry entry, ModSeq seq) {
        if (!isFollowedBy(entry.change(), seq)) {
            throw new IllegalArgumentException("entry does not follow the state");
        }
        Answer answer = entry.change().answer(seq);
        OpWindow.Remembered done =
                new OpWindow.Remembered(entry.op(), entry.request(), entry.time(), answer);
        AccountState after =
                ChangeApplier.apply(
                        this, entry.change(), new Stamp(seq, entry.time(), entry.actor()));
        return new AccountState(
                after.counters.at(seq),
                after.names,
                after.mailboxes,
                after.subscriptions,
                after.usage,
                after.quotaSettings,
                after.annotations,
                window.plus(done));
    }

    /** The mailbox that an entry names. {@link Decider} has checked that it exists. */
    MailboxState require(MailboxId id) {
        return mailbox(id).orElseThrow(() -> new IllegalStateException("no such mailbox"));
    }

    /** With this mailbox added, or in place of its former version. */
    AccountState with(MailboxState mailbox) {
        Messages before = mailbox(mailbox.id()).map(MailboxState::messages).orElse(Messages.NONE);
        return new AccountState(
                counters,
                names.plus(mailbox.name(), mailbox.id()),
                mailboxes.plus(mailbox.id(), mailbox),
                subscriptions,
                usage.minus(before).plus(mailbox.messages()),
                quotaSettings,
                annotations,
                window);
    }

    AccountState without(MailboxState mailbox) {
        return new AccountState(
                counters,
                names.minus(mailbox.name()),
                mailboxes.minus(mailbox.id()),
                subscriptions,
                usage.minus(mailbox.messages()),
                quotaSettings,
                annotations,
                window);
    }

    /** See {@link Outline}. */
    AccountState withoutMessages() {
        HashPMap<MailboxId, MailboxState> emptied = mailboxes;
        for (MailboxState it : mailboxes.values()) {
            if (it.messages().count() > 0) {
                emptied = emptied.plus(it.id(), it.with(Messages.NONE));
            }
        }
        return new AccountState(
                counters,
                names,
                emptied,
                subscriptions,
                usage,
                quotaSettings,
                annotations,
                OpWindow.EMPTY);
    }

    AccountState with(Usage other) {
        return new AccountState(
                counters,
                names,
                mailboxes,
                subscriptions,
                other,
                quotaSettings,
                annotations,
                window);
    }

    AccountState with(Counters counted) {
        return new AccountState(
                counted,
                names,
                mailboxes,
                subscriptions,
                usage,
                quotaSettings,
                annotations,
                window);
    }

    AccountState with(Map<QuotaResource, QuotaSetting> settings) {
        return new AccountState(
                counters,
                names,
                mailboxes,
                subscriptions,
                usage,
                Map.copyOf(settings),
                annotations,
                window);
    }

    AccountState with(Annotations others) {
        return new AccountState(
                counters, names, mailboxes, subscriptions, usage, quotaSettings, others, window);
    }

    AccountState subscribe(MailboxName name) {
        return withSubscriptions(subscriptions.plus(name));
    }

    AccountState unsubscribe(MailboxName name) {
        return withSubscriptions(subscriptions.minus(name));
    }

    private AccountState withSubscriptions(TreePSet<MailboxName> others) {
        return new AccountState(
                counters, names, mailboxes, others, usage, quotaSettings, annotations, window);
    }
}
