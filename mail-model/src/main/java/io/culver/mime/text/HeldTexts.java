package io.culver.mime.text;

import java.util.ArrayList;
import java.util.List;

/** Collects texts on the heap, until they have more characters than a limit. */
public final class HeldTexts implements TextSink {
    private final List<String> texts = new ArrayList<>();
    private long charsLeft;

    public HeldTexts(long charsMax) {
        charsLeft = charsMax;
    }

    @Override
    public Text open() {
        var text = new StringBuilder();
        return new Text() {
            @Override
            public void append(String part) {
                charsLeft -= part.length();
                text.append(part);
            }

            @Override
            public void end() {
                if (!text.isEmpty()) {
                    texts.add(text.toString());
                }
            }
        };
    }

    /** If so, text is missing. */
    @Override
    public boolean isFull() {
        return charsLeft < 0;
    }

    /** Those that are not empty. */
    public List<String> texts() {
        return texts;
    }
}
