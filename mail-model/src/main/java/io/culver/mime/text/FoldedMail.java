package io.culver.mime.text;

import io.culver.mime.CaseFolding;
import io.culver.mime.LinkTokens;
import io.culver.mime.UnicodeCasemap;
import io.culver.model.Computing;
import io.culver.model.SearchCriteria;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The searchable text of a message, prepared for comparison. Its {@link #contains} defines what a
 * text search matches; the index only answers faster. RFC 9051 §6.4.4
 */
public final class FoldedMail {
    private final UnaryOperator<String> folding;
    private final UnaryOperator<String> foldingOfWanted;
    private final List<Field> header;
    private final List<Text> partHeader;
    private final List<Text> body;

    private FoldedMail(
            UnaryOperator<String> folding, UnaryOperator<String> foldingOfWanted, MailText mail) {
        this.foldingOfWanted = foldingOfWanted;
        this.folding = folding;
        this.header =
                mail.header().stream()
                        .map(it -> new Field(new Text(it.name()), new Text(it.value())))
                        .toList();
        this.partHeader = mail.partHeader().stream().map(Text::new).toList();
        this.body = mail.body().stream().map(Text::new).toList();
    }

    /** Compares by {@link CaseFolding}, as the index does. */
    public static FoldedMail of(MailText mail) {
        return new FoldedMail(CaseFolding::fold, CaseFolding::foldWanted, mail);
    }

    /** Compares by i;unicode-casemap. RFC 5255 §4.2 */
    public static FoldedMail byCasemap(MailText mail) {
        return new FoldedMail(UnicodeCasemap::fold, UnicodeCasemap::fold, mail);
    }

    /** Whether the message matches a search for text. */
    public boolean contains(SearchCriteria.OfText wanted) {
        Computing.giveWay();
        String text = foldingOfWanted.apply(wanted.text());
        return switch (wanted) {
            case SearchCriteria.Header(var name, _) -> isInHeader(folding.apply(name), text);
            case SearchCriteria.Body _ -> isInBody(text);
            case SearchCriteria.Text _ ->
                    isInBody(text)
                            || header.stream().anyMatch(it -> Substrings.contains(it.line(), text))
                            || partHeader.stream().anyMatch(it -> it.contains(text));
        };
    }

    private boolean isInHeader(String name, String text) {
        return MailText.isFieldName(name)
                && header.stream()
                        .filter(it -> it.name.folded().equals(name))
                        .anyMatch(it -> it.value.contains(text));
    }

    private boolean isInBody(String text) {
        return text.isEmpty() || LinkTokens.forms(text).stream().anyMatch(this::isInAnyPart);
    }

    private boolean isInAnyPart(String text) {
        return body.stream().anyMatch(it -> it.contains(text));
    }

    private record Field(Text name, Text value) {
        String line() {
            return name.folded() + ": " + value.folded();
        }
    }

    /** A text that is folded when it is first compared. */
    private final class Text {
        private final String written;
        private @Nullable String folded;

        Text(String written) {
            this.written = written;
        }

        boolean contains(String part) {
            return Substrings.contains(folded(), part);
        }

        String folded() {
            if (folded == null) {
                folded = folding.apply(written);
            }
            return folded;
        }
    }
}
