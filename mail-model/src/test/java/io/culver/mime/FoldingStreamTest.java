package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Where the parts of a text end makes no difference. */
class FoldingStreamTest {
    private static final List<String> UNITS =
            List.of(
                    "a",
                    "E",
                    " ",
                    "\r\n",
                    "\u0301",
                    "\u00AD",
                    "\u00DF",
                    "\u03A3",
                    "\u0438",
                    "\u8ACB",
                    "\uFF0C",
                    "(",
                    "\u0640",
                    "\u064E",
                    "\u09CE",
                    "\u1100",
                    "\u1161",
                    "\u3000",
                    "\uD840\uDC00",
                    "\uD801\uDC00",
                    "\u00A8",
                    "\uFF76",
                    "\uFF9E");

    @Test
    void foldsAsTheWholeTextIsFolded() {
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            var units = new StringBuilder();
            random.ints(12, 0, UNITS.size()).mapToObj(UNITS::get).forEach(units::append);
            String text = units.toString();
            assertEquals(CaseFolding.fold(text), inParts(FoldingStream.of(), text, random), text);
            assertEquals(
                    UnicodeCasemap.fold(text),
                    inParts(FoldingStream.byCasemap(), text, random),
                    text);
        }
    }

    private static String inParts(FoldingStream stream, String text, Random random) {
        var folded = new StringBuilder();
        for (int at = 0; at < text.length(); ) {
            int end = Math.min(text.length(), at + random.nextInt(4));
            folded.append(stream.next(text.substring(at, end)));
            at = end;
        }
        return folded + stream.end();
    }
}
