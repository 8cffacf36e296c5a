package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The preview of HTML stops reading when it is full, and is the same as if it read on. */
class EarlyPreviewTest {
    private static final List<String> PIECES =
            List.of(
                    "<p>",
                    "<br>",
                    "<blockquote>",
                    "</blockquote></blockquote>",
                    "<img alt=\"a picture\">",
                    "On 3 May, a colleague of ours, who is well known in all the offices, wrote:",
                    "https://example.org/a",
                    "--",
                    " ",
                    "&nbsp;&zwnj;",
                    "\uD83D\uDE00",
                    "a few plain words that say little",
                    "and some more of them");

    @Test
    void isThatOfTheWholeText() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            var html = new StringBuilder();
            random.ints(random.nextInt(200), 0, PIECES.size())
                    .forEach(it -> html.append(PIECES.get(it)));
            assertEquals(
                    PreviewLine.ownWords(HtmlText.of(Reader.of(html), TextUse.PREVIEW)),
                    HtmlText.ownWords(Reader.of(html)),
                    html::toString);
        }
    }

    @Test
    void leavesMostOfANewsletterUnread() throws IOException {
        String html =
                ("<p style=\"" + "x".repeat(1_000) + "\">Twenty letters of it</p>").repeat(200);
        var reader = new StringReader(html);
        var _ = HtmlText.ownWords(reader);
        assertTrue(reader.skip(html.length()) > html.length() / 2);
    }
}
