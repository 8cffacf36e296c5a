package io.culver.search.extract.worker;

import io.culver.mime.CardText;
import io.culver.mime.TextUse;
import io.culver.search.extract.wire.DocumentText;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Writer;

/** Sends the text of a document in parts while it is parsed, so that it need not fit the heap. */
final class TextParts extends Writer {
    /** Of the part before, for a word that a line breaks at its end. */
    private static final int REPEATED = 256;

    private final DataOutputStream out;
    private final int charsMax;
    private final StringBuilder unsent = new StringBuilder();
    private String cardContext = "";
    private String before = "";

    /**
     * @param charsMax of one part
     */
    TextParts(DataOutputStream out, int charsMax) {
        this.out = out;
        this.charsMax = charsMax;
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        unsent.append(text, offset, length);
        while (unsent.length() > charsMax / 2) {
            send(end(charsMax / 2));
        }
    }

    /** After a line that the next one does not continue, if there is one near. */
    private int end(int latest) {
        for (int at = latest; at > latest / 2; at--) {
            if (unsent.charAt(at - 1) == '\n' && unsent.charAt(at) != ' ') {
                return at;
            }
        }
        return Character.isLowSurrogate(unsent.charAt(latest)) ? latest - 1 : latest;
    }

    private void send(int end) throws IOException {
        String written = cardContext + unsent.substring(0, end);
        unsent.delete(0, end);
        String shown = CardText.of(written, TextUse.SEARCH);
        cardContext = CardText.contextAfter(written);
        DocumentText.writePart(shown, true, out);
        Hyphenation.eachJoined(before + shown, charsMax, this::sendAside);
        before = shown.substring(Math.max(0, shown.length() - REPEATED));
    }

    private void sendAside(String text) throws IOException {
        DocumentText.writePart(text, false, out);
    }

    @Override
    public void flush() {}

    /** Sends the rest. */
    @Override
    public void close() throws IOException {
        send(unsent.length());
    }
}
