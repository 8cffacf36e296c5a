package io.culver.jmap.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** RFC 8621 §4.4.1 */
class EmailQueriesTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "one  two, one|two",
                "late* invoice*, late|invoice",
                "'late invoice*' x, late invoice*|x",
                "\"a\\\"b\", a\"b",
                "* ** 2*3 *a, *|**|2*3|*a"
            })
    void splitsATextAndDropsTheStarAfterAWord(String text, String terms) {
        assertEquals(terms, String.join("|", EmailQueries.searched(text)));
    }
}
