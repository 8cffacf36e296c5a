package io.culver.mime;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The values of an HTML document's attributes that count as its text: alternative texts, tooltips
 * and the targets of links.
 */
final class HtmlAttributes {
    /** The longest value that is kept. */
    static final int VALUE_MAX = 2048;

    /**
     * Of all values of a kind. Values are shorter once their entities are resolved, so twice as
     * much is collected.
     */
    private static final int ALL_MAX = MimeLimits.HTML_TEXT_MAX / 4;

    /** Links that are not worth searching: within the document, to its parts, and scripts. */
    private static final List<String> NO_LINKS = List.of("#", "cid:", "data:", "javascript:");

    private final TextUse use;
    private final Values labels = new Values();
    private final Values links = new Values();
    private final StringBuilder comments = new StringBuilder(0);

    HtmlAttributes(TextUse use) {
        this.use = use;
    }

    /** Where the value of an attribute goes; absent if it is no text. */
    Optional<Values> of(String tag, CharSequence name) {
        if ("href".contentEquals(name)) {
            return use.hasLinks() && (tag.equals("a") || tag.equals("area"))
                    ? Optional.of(links)
                    : Optional.empty();
        }
        return "alt".contentEquals(name) || "title".contentEquals(name)
                ? Optional.of(labels)
                : Optional.empty();
    }

    /** Outlook shows some comments, so a legal hold searches them all. */
    void addToComments(int c) {
        if (use == TextUse.EVIDENCE && comments.length() < MimeLimits.HTML_TEXT_MAX) {
            comments.append((char) c);
        }
    }

    /** Appends each value once, on its own line. */
    void appendTo(StringBuilder text) throws IOException {
        if (use != TextUse.PREVIEW) {
            labels.appendTo(text, UnaryOperator.identity());
        }
        links.appendTo(text, this::searched);
        if (!comments.isEmpty()) {
            text.append('\n')
                    .append(HtmlText.ofAttribute(comments.toString().replaceAll("<[^<>]*+>", " ")));
        }
    }

    private String searched(String link) {
        for (String other : NO_LINKS) {
            if (link.regionMatches(true, 0, other, 0, other.length())) {
                return "";
            }
        }
        return use == TextUse.SEARCH ? LinkTokens.hide(link) : link;
    }

    /** The values of one kind, as written. */
    static final class Values {
        private final Set<String> written = new LinkedHashSet<>();
        private int length;

        void add(String value) {
            if (length + value.length() <= 2 * ALL_MAX && written.add(value)) {
                length += value.length();
            }
        }

        /**
         * Entities are resolved here and not while the text is read, as Java takes many times as
         * long to compile a method that contains itself.
         */
        private void appendTo(StringBuilder text, UnaryOperator<String> form) throws IOException {
            Set<String> added = new HashSet<>();
            int left = ALL_MAX;
            for (String it : written) {
                String value = form.apply(HtmlText.ofAttribute(it));
                if (!value.isEmpty() && value.length() <= left && added.add(value)) {
                    left -= value.length();
                    if (text.length() + value.length() < MimeLimits.HTML_TEXT_MAX) {
                        text.append(text.isEmpty() ? "" : "\n").append(value);
                    }
                }
            }
        }
    }
}
