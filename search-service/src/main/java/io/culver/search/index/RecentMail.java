package io.culver.search.index;

import io.culver.mime.text.FoldedMail;
import io.culver.mime.text.MailText;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.limits.SearchLimits;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.lucene.index.QueryTimeout;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * The newest messages of an account, which its index may lack. Their texts are compared one by one:
 * for a few messages, that takes less time than adding them to a Lucene index. Immutable.
 */
public final class RecentMail {
    /** The objects around a text: two strings with their arrays, and what refers to them. */
    private static final int TEXT_OCTETS = 160;

    /** No messages. */
    static final RecentMail NONE = new RecentMail(ModSeq.ZERO, Optional.empty(), Map.of());

    private final ModSeq upTo;
    private final Optional<EntryId> newest;
    private final Map<EmailId, Mail> mails;
    private final long chars;
    private final long heap;

    private RecentMail(ModSeq upTo, Optional<EntryId> newest, Map<EmailId, Mail> mails) {
        this.upTo = upTo;
        this.newest = newest;
        this.mails = mails;
        this.chars = mails.values().stream().mapToLong(mail -> mail.text.chars()).sum();
        long texts = mails.values().stream().mapToLong(Mail::texts).sum();
        this.heap = chars * SearchLimits.RECENT_CHAR_OCTETS + texts * TEXT_OCTETS;
    }

    private record Mail(MailText text, FoldedMail folded) {
        long texts() {
            return 2L * text.header().size() + text.partHeader().size() + text.body().size() + 1;
        }
    }

    /**
     * Returns these messages, of which this object may have some.
     *
     * @param upTo the last change that the index contains together with these messages
     * @param newest the log entry of that change; absent if unknown
     * @param kept the messages that this object has
     * @param read the other messages
     */
    public RecentMail next(
            ModSeq upTo,
            Optional<EntryId> newest,
            Collection<EmailId> kept,
            Collection<MailText> read) {
        Map<EmailId, Mail> next = new HashMap<>();
        kept.forEach(email -> next.put(email, mails.get(email)));
        read.forEach(text -> next.put(text.email(), new Mail(text, FoldedMail.of(text))));
        return new RecentMail(upTo, newest, next);
    }

    /** The last change that the index contains together with these messages. */
    public ModSeq upTo() {
        return upTo;
    }

    /** The log entry of that change. Absent if unknown. */
    public Optional<EntryId> newest() {
        return newest;
    }

    /** The text of a message. Absent if it is not one of these. */
    public Optional<MailText> text(EmailId email) {
        return Optional.ofNullable(mails.get(email)).map(Mail::text);
    }

    /** The length of all texts. */
    public long chars() {
        return chars;
    }

    /** The octets of heap that the messages take once they were searched: an estimate. */
    long heap() {
        return heap;
    }

    /**
     * Adds the messages that contain a text to those that the index found.
     *
     * @throws CancelledException if the timeout fires first
     */
    public void search(
            SearchCriteria.OfText wanted, Roaring64NavigableMap found, QueryTimeout timeout) {
        mails.forEach((email, mail) -> {
            if (timeout.shouldExit()) {
                throw new CancelledException();
            }
            if (mail.folded.contains(wanted)) {
                found.addLong(email.value());
            }
        });
    }
}
