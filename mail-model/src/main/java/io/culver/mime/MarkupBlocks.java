package io.culver.mime;

import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts a part with {@link Markup} block by block, so that a part of any length fits the heap.
 * Most parts are one block. Otherwise a block ends where the markup allows it.
 */
final class MarkupBlocks implements BlockReader.Blocks {
    private static final int BLOCK = 1 << 20;

    /** Of the text shown before, so that evidence has the phrases across two blocks. */
    private static final int REPEATED = 1 << 16;

    private final Markup markup;
    private final Reader part;
    private final TextUse use;
    private final Consumer<String> aside;
    private final StringBuilder unread = new StringBuilder();
    private boolean isFirst = true;
    private boolean isEnded;

    /** What the next block needs of the markup before it. */
    private String context = "";

    private String shownBefore = "";

    MarkupBlocks(Markup markup, Reader part, TextUse use, Consumer<String> aside) {
        this.markup = markup;
        this.part = part;
        this.use = use;
        this.aside = aside;
    }

    @Override
    public Optional<String> next() throws IOException {
        if (isEnded) {
            return Optional.empty();
        }
        String written = take();
        String shown = shown(written);
        boolean isOnly = isFirst && isEnded;
        isFirst = false;
        if (use != TextUse.EVIDENCE) {
            return Optional.of(shown);
        } else if (isOnly) {
            return Optional.of(written + "\n" + shown);
        }
        aside.accept(shownBefore + shown);
        shownBefore = shown.substring(Math.max(0, shown.length() - REPEATED));
        return Optional.of(written);
    }

    private String take() throws IOException {
        char[] read = new char[4096];
        while (!isEnded && unread.length() < BLOCK) {
            int count = part.read(read);
            isEnded = count < 0;
            unread.append(read, 0, Math.max(count, 0));
        }
        int end = isEnded ? unread.length() : end();
        String written = unread.substring(0, end);
        unread.delete(0, end);
        return written;
    }

    /** Before the last sign that can begin a block, if one is in the second half. */
    private int end() {
        for (String sign : markup.beginnings()) {
            int at = unread.lastIndexOf(sign);
            if (at > BLOCK / 2) {
                return at;
            }
        }
        for (int at = unread.length() - 2; at > BLOCK / 2; at--) {
            if (unread.charAt(at) == '\n' && !Character.isWhitespace(unread.charAt(at + 1))) {
                return at + 1;
            }
        }
        int space = unread.lastIndexOf(" ");
        return space > BLOCK / 2 ? space + 1 : unread.length();
    }

    private String shown(String written) throws IOException {
        String whole = context + written;
        String shown = markup.textOf(whole, use);
        if (isEnded) {
            return shown;
        } else if (markup == Markup.CARD) {
            context = CardText.contextAfter(whole);
            return shown;
        }
        // Converting has dropped the white space at the ends.
        boolean isInWord =
                !Character.isWhitespace(written.charAt(written.length() - 1))
                        && (unread.isEmpty() || unread.charAt(0) != '<');
        return markup == Markup.ENRICHED || isInWord ? shown : shown + " ";
    }
}
