package io.culver.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No limit makes a test of the body false without a word. */
class LargeBodyTest {
    private static String result(String test, int before) {
        String mail =
                "Subject: files\r\n\r\n" + "A".repeat(before) + "setup.exe" + "A".repeat(5 << 20);
        return Running.result(
                "require [\"body\", \"regex\"]; if body %s { discard; }".formatted(test),
                Running.delivery("eve@example.com", "me@example.org", mail));
    }

    /** Also across the end of a piece. */
    @ParameterizedTest
    @ValueSource(ints = {(1 << 18) - 4})
    void containsReadsAll(int before) {
        assertEquals("discard\n", result(":raw :contains [\"other\", \"SETUP.EXE\"]", before));
        assertEquals("discard\n", result(":text :contains \"setup.exe\"", before));
        assertEquals("store INBOX\n", result(":raw :contains \"setup.bat\"", before));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 20 << 20})
    void containsReadsBothEnds(int before) {
        containsReadsAll(before);
    }

    @Test
    void containsReadsHtmlToItsEnd() {
        String mail =
                "Content-Type: text/html\r\n\r\n"
                        + "<p>a row of the ledger".repeat(60_000)
                        + "<p>setup.exe";
        assertEquals(
                "discard\n",
                Running.result(
                        "require \"body\"; if body :text :contains \"setup.exe\" { discard; }",
                        Running.delivery("eve@example.com", "me@example.org", mail)));
    }

    @Test
    @Tag("slow")
    void aLongListOfWordsIsCheap() {
        assertEquals(
                "store INBOX\n",
                result(
                        IntStream.range(0, 120)
                                .mapToObj(it -> "\"word" + it + "\"")
                                .collect(Collectors.joining(",", ":raw :contains [", "]")),
                        0));
    }

    @Test
    void otherTestsFailUnlessTheBeginningDecides() {
        assertEquals("discard\n", result(":raw :matches \"*setup.exe*\"", 1 << 20));
        String failure = result(":raw :matches \"*setup.exe*\"", 5 << 20);
        assertTrue(failure.contains("the body is too large for this test"), failure);
    }
}
