package io.culver.mailbox.search;

import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mime.UnicodeCasemap;
import io.culver.mime.text.MailText;
import io.culver.mime.text.TextFinder;
import io.culver.mime.text.TextSink;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.SearchCriteria;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Finds texts by i;unicode-casemap. The index, which treats more letters as equal, selects
 * messages, and their texts decide. Attached documents, whose text only the index has, are compared
 * as the index does. RFC 5255 §4.2
 */
final class CasemapMatches {
    private final TextScan texts;

    CasemapMatches(TextScan texts) {
        this.texts = texts;
    }

    /** What the index must search for to find at least the messages that match. */
    static SearchCriteria indexed(SearchCriteria criteria) {
        return criteria instanceof SearchCriteria.Casemap(var wanted)
                ? part(wanted, UnicodeCasemap.indexedPart(wanted.text()))
                : criteria;
    }

    private static SearchCriteria part(SearchCriteria.OfText wanted, String part) {
        return switch (wanted) {
            case SearchCriteria.Header(var field, _) -> new SearchCriteria.Header(field, part);
            case SearchCriteria.Body _ -> new SearchCriteria.Body(part);
            case SearchCriteria.Text _ -> new SearchCriteria.Text(part);
        };
    }

    /**
     * The messages that match, of those that the index found for {@link #indexed}.
     *
     * @param deadline of the whole search
     * @param index searches by the index
     */
    TextMatches decide(
            AccountId account,
            SearchCriteria.OfText wanted,
            List<EmailId> selected,
            Instant deadline,
            Function<SearchCriteria, TextMatches> index) {
        var found = new Roaring64NavigableMap();
        var undecided = new Roaring64NavigableMap();
        texts.read(
                account,
                selected,
                List.of(wanted),
                new TextScan.Budget(
                        new DataSize(Long.MAX_VALUE),
                        texts.until(deadline),
                        MailboxLimit.COMPARED_TIME),
                (email, text, hasDocuments) -> {
                    if (contains(TextFinder.byCasemap(List.of(wanted)), text, wanted)) {
                        found.addLong(email.value());
                    } else if (hasDocuments
                            && !TextScan.isAboutHeader(wanted)
                            && !contains(TextFinder.of(List.of(wanted)), text, wanted)) {
                        undecided.addLong(email.value());
                    }
                });
        if (!undecided.isEmpty()) {
            undecided.and(index.apply(wanted).emails());
            found.or(undecided);
        }
        return TextMatches.unscored(found);
    }

    private static boolean contains(
            TextFinder finder, Function<TextSink, MailText> text, SearchCriteria.OfText wanted) {
        return finder.with(text.apply(finder)).contains(wanted);
    }
}
