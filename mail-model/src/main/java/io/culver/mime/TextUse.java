package io.culver.mime;

/** What the text of a part is read for. */
public enum TextUse {
    /** Sieve. Users' scripts rely on this text, so it does not follow the others. */
    FILTER,
    /** The beginning, with a line {@code >} for each quotation of HTML. */
    PREVIEW,
    /** All that a mail program shows, also in place of images. */
    DISPLAY,
    /** What is shown, and the targets of links without their {@linkplain LinkTokens tokens}. */
    SEARCH,
    /**
     * For a legal hold: the same with whole links, and other markup than HTML also as it is
     * written.
     */
    EVIDENCE;

    boolean hasLinks() {
        return this == SEARCH || this == EVIDENCE;
    }
}
