package io.culver.jmap.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.jmap.core.MethodError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** RFC 8621 §4.1.2, §4.1.3 */
class HeaderNameTest {
    @ParameterizedTest
    @CsvSource({
        "header:From, From, RAW, false",
        "header:x:asDate:all, x, DATE, true",
        "header:RESENT-to:asAddresses, RESENT-to, ADDRESSES, false",
        "header:List-Post:asURLs, List-Post, URLS, false"
    })
    void namesAFieldAndItsForm(String property, String field, HeaderName.Form form, boolean isAll) {
        assertEquals(new HeaderName(field, form, isAll), HeaderName.parse(property));
    }

    @ParameterizedTest
    @ValueSource(strings = {"header:List-Unsubscribe:asText", "header:list-post:asText:all"})
    void fieldsOfListsAreReadAsTextButNotWritten(String property) {
        assertEquals(HeaderName.Form.TEXT, HeaderName.parseToRead(property).form());
        assertThrows(MethodError.class, () -> HeaderName.parse(property));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "header:From:asText",
                "header:List-Post:asDate",
                "header:",
                "header:a b",
                "header:a:astext",
                "a"
            })
    void refusesOtherForms(String property) {
        assertThrows(MethodError.class, () -> HeaderName.parseToRead(property));
    }
}
