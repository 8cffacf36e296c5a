package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortableAddressesTest {
    /** RFC 6531 §3.2 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    To: a@ü.de,G:<b$@ü.de>;              | To: a@xn--tda.de,G:<b$@xn--tda.de>;
                    reply-to: "a b"@ü.de                 | reply-to: "a b"@xn--tda.de
                    Resent-Cc: "a@ü.de" (a@ü.de) <a@ü.de> | Resent-Cc: "a@ü.de" (a@ü.de) <a@xn--tda.de>
                    To: jörg@ü.de, a@-ü.de, ü@           | To: jörg@ü.de, a@-ü.de, ü@
                    To: z@日本。example                  | To: z@xn--wgv71a.example
                    Subject: a@ü.de                      | Subject: a@ü.de
                    """)
    void rewritesOnlyTheDomainsOfAddresses(String field, String expected) {
        assertEquals(expected, PortableAddresses.inField(field));
    }
}
