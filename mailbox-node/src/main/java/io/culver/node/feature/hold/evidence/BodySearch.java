package io.culver.node.feature.hold.evidence;

import io.culver.mime.text.MailText;
import io.culver.mime.text.TextFinder;
import io.culver.mime.text.TextSink;
import io.culver.model.SearchCriteria;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Searches the body of one message while it is read: as it is written, and without the marks of
 * quotations, which break their phrases.
 */
final class BodySearch implements TextSink {
    /**
     * Begins what is encrypted or attached inside a text: by OpenPGP, or by uuencode. RFC 9580 §6.2
     */
    private static final Pattern ARMOURED =
            Pattern.compile("-----BEGIN PGP MESSAGE|[\r\n]begin(-base64)? [0-7]{3,4} \\S");

    /** More than that pattern matches. */
    private static final int ARMOURED_MAX = 32;

    private final List<SearchCriteria.Text> wanted;
    private final TextFinder finder;
    private boolean isArmoured;

    BodySearch(List<SearchCriteria.Text> wanted) {
        this.wanted = wanted;
        this.finder = TextFinder.of(wanted);
    }

    @Override
    public Text open() {
        return new BothForms();
    }

    @Override
    public boolean isFull() {
        return finder.isFull();
    }

    /** Whether the body that was read, or these headers, have any of the texts. */
    boolean matches(MailText headers) {
        return wanted.stream().anyMatch(finder.with(headers)::contains);
    }

    boolean isArmoured() {
        return isArmoured;
    }

    private final class BothForms implements Text {
        private final Text written = finder.open();
        private final Text unquoted = finder.open();
        private String before = "\n";
        private boolean isAtLineStart;

        @Override
        public void append(String part) {
            written.append(part);
            unquoted.append(withoutQuoteMarks(part));
            String text = before + part;
            isArmoured |= ARMOURED.matcher(text).find();
            before = text.substring(Math.max(0, text.length() - ARMOURED_MAX));
        }

        private String withoutQuoteMarks(String part) {
            var kept = new StringBuilder(part.length());
            for (int i = 0; i < part.length(); i++) {
                char c = part.charAt(i);
                if (!isAtLineStart || (c != '>' && c != ' ' && c != '\t')) {
                    kept.append(c);
                    isAtLineStart = c == '\n';
                }
            }
            return kept.toString();
        }

        @Override
        public void end() {
            written.end();
            unquoted.end();
        }
    }
}
