package io.culver.mime;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The values of an HTML document's attributes that count as its text: alternative texts, tooltips
 * and the targets of links.
 */
final class HtmlAttributes {
    /** The longest value that is kept. */
    static final int VALUE_MAX = 2048;

    /** Characters that are kept for the end of the document. More are passed on at once. */
    private static final int KEPT = 1 << 20;

    /** What a value counts beyond its characters, for the objects that hold it. */
    private static final int VALUE_COST = 16;

    /** Of a comment that is passed on in parts, so that phrases across them are found. */
    private static final int REPEATED = 1 << 16;

    /** Links that are not worth searching: within the document, to its parts, and scripts. */
    private static final List<String> NO_LINKS = List.of("#", "cid:", "data:", "javascript:");

    private final TextUse use;
    private final Consumer<String> aside;

    /**
     * As written: entities are resolved later, as Java takes many times as long to compile a method
     * that contains itself.
     */
    private final Set<String> labels = new LinkedHashSet<>();

    private final Set<String> links = new LinkedHashSet<>();
    private final StringBuilder comments = new StringBuilder(0);
    private int length;

    HtmlAttributes(TextUse use, Consumer<String> aside) {
        this.use = use;
        this.aside = aside;
    }

    /** Where the value of an attribute goes; absent if it is no text. */
    Optional<Set<String>> of(String tag, CharSequence name) {
        if ("href".contentEquals(name)) {
            return use.hasLinks() && (tag.equals("a") || tag.equals("area"))
                    ? Optional.of(links)
                    : Optional.empty();
        }
        return "alt".contentEquals(name) || "title".contentEquals(name)
                ? Optional.of(labels)
                : Optional.empty();
    }

    /** Adds a value to what {@link #of} has returned. */
    void add(Set<String> values, String value) throws IOException {
        length += values.add(value) ? value.length() + VALUE_COST : 0;
        if (length > KEPT) {
            aside.accept(takeValues());
        }
    }

    /** Outlook shows some comments, so a legal hold searches them all. */
    void addToComments(int c) throws IOException {
        if (use == TextUse.EVIDENCE && comments.append((char) c).length() > KEPT) {
            aside.accept(commentsAsText());
            comments.delete(0, KEPT - REPEATED);
        }
    }

    /** Returns the values that are kept: each once, on its own line. */
    String take() throws IOException {
        return comments.isEmpty() ? takeValues() : takeValues() + '\n' + commentsAsText();
    }

    private String commentsAsText() throws IOException {
        return HtmlText.ofAttribute(comments.toString().replaceAll("<[^<>]*+>", " "));
    }

    private String takeValues() throws IOException {
        var text = new StringJoiner("\n");
        if (use != TextUse.PREVIEW) {
            resolved(labels, UnaryOperator.identity()).forEach(text::add);
        }
        resolved(links, this::searched).forEach(text::add);
        labels.clear();
        links.clear();
        length = 0;
        return text.toString();
    }

    private static Set<String> resolved(Set<String> written, UnaryOperator<String> form)
            throws IOException {
        Set<String> values = new LinkedHashSet<>();
        for (String it : written) {
            values.add(form.apply(HtmlText.ofAttribute(it)));
        }
        values.remove("");
        return values;
    }

    private String searched(String link) {
        for (String other : NO_LINKS) {
            if (link.regionMatches(true, 0, other, 0, other.length())) {
                return "";
            }
        }
        return use == TextUse.SEARCH ? LinkTokens.hide(link) : link;
    }
}
