package io.culver.search.ingest;

import io.culver.mime.TransferEncoding;
import io.culver.mime.text.AttachedDocuments;
import io.culver.mime.text.TextSpans;
import io.culver.model.AccountId;
import io.culver.model.BodyPart;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.search.index.CutSigns;
import io.culver.search.limits.SearchLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Finds the messages whose text versions up to 0.7 may have cut: by the signs in the index, and by
 * the structures of large messages. Reads no mail.
 */
record CutMail(AccountFeed feed, AccountId account, FeedReader contents) {
    /** Those versions kept so many characters of a message's own text, and of each document. */
    private static final int KEPT_CHARS = 1 << 20;

    /** And so many of the links of an HTML part. */
    private static final int KEPT_LINK_CHARS = KEPT_CHARS / 4;

    /** Headers of parts were kept for their file names, too. */
    private static final int HEADER_USES = 2;

    Roaring64NavigableMap among(CutSigns signs) {
        var cut = new Roaring64NavigableMap();
        if (signs.earlier().isEmpty()) {
            return cut;
        }
        Roaring64NavigableMap large = large(signs);
        large.stream()
                .mapToObj(EmailId::new)
                .gather(Gatherers.windowFixed(SearchLimits.BATCH_MESSAGES))
                .forEach(batch -> add(batch, signs, cut));
        cut.or(signs.cut());
        return cut;
    }

    private Roaring64NavigableMap large(CutSigns signs) {
        try {
            Roaring64NavigableMap large = feed.keptLarger(account, KEPT_CHARS / HEADER_USES);
            large.and(signs.earlier());
            large.or(signs.withMuchText());
            return large;
        } catch (MailException failure) {
            if (List.of(MailError.UNAVAILABLE, MailError.NO_SUCH_ACCOUNT)
                    .contains(failure.error())) {
                throw failure;
            }
            return signs.earlier(); // the account's past is damaged, but it can still be searched
        }
    }

    private void add(List<EmailId> batch, CutSigns signs, Roaring64NavigableMap cut) {
        contents.describe(batch)
                .forEach((email, meta) -> {
                    if (meta.filter(it -> !isCut(email.value(), it.structure(), signs)).isEmpty()) {
                        cut.addLong(email.value());
                    }
                });
    }

    private static boolean isCut(long email, BodyPart message, CutSigns signs) {
        boolean hasMuchText = signs.withMuchText().contains(email);
        long chars = 0;
        for (BodyPart part : TextSpans.parts(message)) {
            boolean isHtml = part.fields().is("text", "html");
            if (isHtml && hasMuchText && part.body().length() > KEPT_LINK_CHARS) {
                return true;
            }
            // 0.7 read such a body to its end, so that pasted pictures hide no text.
            boolean wasStreamed =
                    isHtml
                            && part.body().length() > KEPT_CHARS
                            && !TextSpans.isAttached(part.fields())
                            && !signs.before07().contains(email);
            chars += HEADER_USES * part.header().length();
            chars += TextSpans.isText(part) && !wasStreamed ? mostChars(part) : 0;
        }
        return chars > KEPT_CHARS || (hasMuchText && !AttachedDocuments.of(message).isEmpty());
    }

    private static long mostChars(BodyPart part) {
        Optional<TransferEncoding> encoding = TransferEncoding.of(part.fields().encoding());
        long octets = part.body().length();
        return encoding.equals(Optional.of(TransferEncoding.BASE64)) ? octets * 3 / 4 : octets;
    }
}
