package io.culver.mime.text;

import io.culver.mime.CaseFolding;
import io.culver.mime.FoldingStream;
import io.culver.mime.LinkTokens;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.SearchCriteria;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Searches the body of one message while it is read, and keeps only as much of it as the longest
 * searched text. Finds what {@link FoldedMail} finds. Not thread-safe.
 */
public final class TextFinder implements TextSink {
    private final Supplier<FoldingStream> folding;
    private final Function<MailText, FoldedMail> foldingOfHeaders;

    /** The criteria that no text has matched yet, with the forms of what they search for. */
    private final Map<SearchCriteria.OfText, List<String>> missing = new HashMap<>();

    private int longest;

    private TextFinder(
            List<? extends SearchCriteria.OfText> wanted,
            UnaryOperator<String> foldingOfWanted,
            Supplier<FoldingStream> folding,
            Function<MailText, FoldedMail> foldingOfHeaders) {
        this.folding = folding;
        this.foldingOfHeaders = foldingOfHeaders;
        for (SearchCriteria.OfText it : wanted) {
            if (!(it instanceof SearchCriteria.Header)) {
                List<String> forms = LinkTokens.forms(foldingOfWanted.apply(it.text()));
                missing.put(it, forms);
                longest = Math.max(longest, forms.getFirst().length());
            }
        }
    }

    /** Compares by {@link CaseFolding}, as the index does. */
    public static TextFinder of(List<? extends SearchCriteria.OfText> wanted) {
        return new TextFinder(wanted, CaseFolding::foldWanted, FoldingStream::of, FoldedMail::of);
    }

    /** Compares by i;unicode-casemap. RFC 5255 §4.2 */
    public static TextFinder byCasemap(List<? extends SearchCriteria.OfText> wanted) {
        return new TextFinder(
                wanted, UnicodeCasemap::fold, FoldingStream::byCasemap, FoldedMail::byCasemap);
    }

    @Override
    public Text open() {
        FoldingStream stream = folding.get();
        return new Text() {
            private String before = "";

            @Override
            public void append(String part) {
                search(isFull() ? "" : stream.next(part));
            }

            @Override
            public void end() {
                search(stream.end());
            }

            private void search(String folded) {
                String text = before.concat(folded);
                missing.values().removeIf(forms -> isAnyIn(forms, text));
                before = text.substring(Math.max(0, text.length() - longest));
            }
        };
    }

    private static boolean isAnyIn(List<String> forms, String text) {
        return forms.stream().anyMatch(it -> Substrings.contains(text, it));
    }

    @Override
    public boolean isFull() {
        return missing.isEmpty();
    }

    /**
     * Which of its criteria the message matches, once its body was read.
     *
     * @param headers its other text
     */
    public Matches with(MailText headers) {
        FoldedMail rest = foldingOfHeaders.apply(headers);
        return wanted ->
                !(wanted instanceof SearchCriteria.Header || missing.containsKey(wanted))
                        || rest.contains(wanted);
    }

    /** The result for one message. */
    public interface Matches {
        /**
         * Whether it matches.
         *
         * @param wanted one of the finder's criteria
         */
        boolean contains(SearchCriteria.OfText wanted);
    }
}
