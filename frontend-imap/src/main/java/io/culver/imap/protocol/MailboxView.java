package io.culver.imap.protocol;

import io.culver.imap.wire.ImapSyntaxException;
import io.culver.imap.wire.MessageSet;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MessageNumber;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The selected mailbox as its client knows it. The store may be ahead: messages appear and
 * disappear here only when the client is sent EXISTS, EXPUNGE or VANISHED. RFC 9051 §7.5.1
 */
public final class MailboxView implements MessageResolver {

    private final MessageNumbers messages;
    private final SyncState sync;
    private final AnnouncedKeywords keywords;
    private final FollowedSearches searches = new FollowedSearches();
    private final ResponseOptions responseOptions;
    private boolean showsRecent;

    /** Ranges in which all messages have \Recent; empty in IMAP4rev2. RFC 3501 §2.3.2 */
    private UidSet recent = UidSet.EMPTY;

    /** The messages that {@code $} stands for; some may have been expunged since. RFC 5182 */
    private UidSet savedResult = UidSet.EMPTY;

    /**
     * @param showsRecent whether the session knows \Recent, as IMAP4rev1 does
     */
    public MailboxView(
            MailboxSnapshot snapshot, boolean showsRecent, ResponseOptions responseOptions) {
        this.responseOptions = responseOptions;
        this.showsRecent = showsRecent;
        this.messages = new MessageNumbers(snapshot.uids(), snapshot.status().uidNext());
        this.sync = new SyncState(snapshot.at(), snapshot.status().highestModSeq());
        this.keywords = new AnnouncedKeywords(snapshot.keywords());
        addRecent(snapshot.uids(), snapshot.recentFrom());
    }

    public SyncState sync() {
        return sync;
    }

    public AnnouncedKeywords keywords() {
        return keywords;
    }

    public FollowedSearches searches() {
        return searches;
    }

    /** The number of messages: EXISTS. */
    public long exists() {
        return messages.count();
    }

    /** The number of messages that the client knows among these UIDs. */
    public long count(UidSet uids) {
        return messages.count(uids);
    }

    /**
     * One range with all messages that the client knows, including expunged ones that it still
     * counts. The store has no other messages in this range, as new ones get higher UIDs.
     */
    public UidSet span() {
        return messages.span();
    }

    /** One page of the messages with these UIDs, as UID ranges. RFC 9394 §3.3 */
    public UidSet page(UidSet uids, PartialRange page) {
        long count = count(uids);
        return messages.slice(uids, page.begin(count), page.end(count));
    }

    public boolean contains(Uid uid) {
        return messages.contains(uid);
    }

    /** Whether this UID may belong to a new message that has not been announced. */
    public boolean mayLack(long uid) {
        return uid >= messages.next();
    }

    /** The number of a message; empty if the client does not know it. */
    public Optional<MessageNumber> number(Uid uid) {
        return Optional.ofNullable(messages.number(uid.value()));
    }

    /**
     * As {@link #number}, but takes an unsigned UID and returns null for empty. For loops over
     * whole mailboxes.
     */
    public @Nullable MessageNumber numberOrNull(int uid) {
        return messages.number(Integer.toUnsignedLong(uid));
    }

    /** The message of this number, which must not be above {@link #exists}. */
    public Uid uid(MessageNumber number) {
        return messages.uid(number);
    }

    /** Those of the UIDs that the client knows. */
    public UidSet known(UidSet uids) {
        return messages.known(uids);
    }

    /**
     * The UIDs of a message set. Some may have no message. Ranges of UIDs are cut off at the
     * highest message that the client knows.
     *
     * @throws ImapSyntaxException if a message number is above {@link #exists}
     */
    public UidSet resolve(MessageSet set) {
        return switch (set) {
            case MessageSet.ByNumber(var ranges) -> messages.byNumber(ranges);
            case MessageSet.ByUid(var ranges) -> messages.byUid(ranges);
            case MessageSet.Saved() -> savedResult;
        };
    }

    /**
     * As {@link #resolve}, but includes UIDs above the highest message: they may have belonged to
     * messages that were expunged. RFC 7162 §3.2.6
     */
    public UidSet resolveWithExpunged(MessageSet set) {
        return set instanceof MessageSet.ByUid(var ranges)
                ? messages.byUidUnbounded(ranges)
                : resolve(set);
    }

    @Override
    public UidSet resolveExisting(MessageSet set) {
        return set instanceof MessageSet.ByNumber(var ranges)
                ? messages.byExistingNumber(ranges)
                : resolve(set);
    }

    /** Saves a search result for {@code $}. RFC 5182 §2.1 */
    public void saveResult(UidSet result) {
        savedResult = result;
    }

    /** Whether the message has \Recent in this session. */
    public boolean isRecent(Uid uid) {
        return recent.contains(uid);
    }

    @Override
    public UidSet recentUids() {
        return showsRecent ? recent.union(from(messages.next())) : recent;
    }

    /** The number of recent messages; empty if the session does not know \Recent. */
    public Optional<Long> recentCount() {
        return showsRecent ? Optional.of(count(recent)) : Optional.empty();
    }

    /** Ends \Recent, because the session has switched to IMAP4rev2. */
    public void dropRecent() {
        showsRecent = false;
        recent = UidSet.EMPTY;
    }

    private void addRecent(UidSet added, Uid recentFrom) {
        if (showsRecent && !added.isEmpty()) {
            UidSet span = UidSet.of(added.first().orElseThrow(), added.last().orElseThrow());
            recent = recent.union(span.intersect(from(recentFrom.value())));
        }
    }

    private static UidSet from(long uid) {
        return UidSet.of(new Uid(Math.min(uid, Uid.MAX)), new Uid(Uid.MAX));
    }

    /**
     * Adds new messages, and sends EXISTS.
     *
     * @param recentFrom messages with this UID or a higher one have not been shown to another
     *     session
     */
    public void addMessages(UidSet added, Uid recentFrom, Responder out) {
        long before = exists();
        messages.add(added);
        addRecent(added, recentFrom);
        if (exists() > before) {
            sync.sentExists();
            out.send(new Exists(exists()));
            recentCount().ifPresent(count -> out.send(new Recent(count)));
        }
    }

    /**
     * Removes messages, and sends EXPUNGE for each, or VANISHED for all. RFC 9051 §7.5.1, RFC 7162
     * §3.2.10
     */
    public void expunge(UidSet uids, Responder out) {
        UidSet expunged = known(uids);
        searches.expunge(expunged, this, out);
        sync.expunged(uids);
        if (expunged.isEmpty()) {
            return;
        }
        if (responseOptions.usesVanished()) {
            out.send(new Vanished(expunged, false));
        } else {
            sendExpunges(expunged, out);
        }
        messages.remove(expunged);
        dropEmptyRecentRanges();
    }

    /** Each response lowers the numbers of all later messages. */
    private void sendExpunges(UidSet expunged, Responder out) {
        long sent = 0;
        for (Uid uid : expunged) {
            long number = number(uid).orElseThrow().value() - sent++;
            out.send(new ExpungeResponse(new MessageNumber(number)));
        }
    }

    private void dropEmptyRecentRanges() {
        UidSet.Builder kept = UidSet.builder();
        for (UidSet.Range range : recent.ranges()) {
            if (messages.count(range) > 0) {
                kept.add(range.first(), range.last());
            }
        }
        recent = kept.build();
    }

    /**
     * Keeps expunged messages in the view until {@link #expungeHeld}. For times when no EXPUNGE may
     * be sent.
     */
    public void holdExpunges(UidSet expunged) {
        sync.holdExpunges(known(expunged));
    }

    /** Whether the client still counts messages that were expunged. */
    public boolean holdsExpunges() {
        return !sync.heldExpunges().isEmpty();
    }

    public void expungeHeld(Responder out) {
        expunge(sync.heldExpunges(), out);
    }

    /** Ends a command: sends HIGHESTMODSEQ if the client needs it. RFC 7162 §3.2 */
    public void endCommand(Responder out) {
        boolean mustSend = sync.endCommand(responseOptions.usesVanished());
        if (mustSend && responseOptions.showsModSeqs()) {
            out.send(Status.ok(new HighestModSeq(sync::highest), "Highest"));
        }
    }
}
