package io.culver.model.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramNameTest {
    private static final String ENGINE = " AppleWebKit/537.36 (KHTML, like Gecko) ";
    private static final int STORED = 100;

    private static String read(String said) {
        ProgramName it = ProgramName.of(said.substring(0, Math.min(STORED, said.length())));
        return String.join("/", it.name(), it.version().orElse(""), it.system().orElse(""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Windows NT 10.0; Win64; x64 | Chrome/131.0.0.0 Safari/537.36 | Chrome/131/Windows
                    Windows NT 10.0; Win64; x64 | Chrome/131.0.0.0 Safari/537.36 Edg/130.0.0.0 | Edge/130/Windows
                    Linux; Android 10; K | Chrome/131.0.0.0 Mobile Safari/537.36 OPR/86.0 | Opera/86/Android
                    iPhone; CPU iPhone OS 17_5 like Mac OS X | Version/17.5 Mobile/15E148 Safari/604.1 | Safari/17/iPhone
                    iPad; CPU OS 17_5 like Mac OS X | FxiOS/133.0 Mobile/15E148 Safari/605.1.15 | Firefox/133/iPad
                    Macintosh; Intel Mac OS X 10_15_7 | Version/18.1 Safari/605.1.15 | Safari/18/Mac
                    Unheard of | Other/1 | Browser//
                    """)
    void namesBrowsersByWhatIsStored(String platform, String products, String expected) {
        assertEquals(
                expected,
                read(
                        ProgramName.withoutFiller(
                                "Mozilla/5.0 (" + platform + ")" + ENGINE + products)));
    }

    @Test
    void readsAgentsThatEarlierVersionsHaveCutOff() {
        assertEquals(
                "Chrome/131/Windows",
                read(
                        "Mozilla/5.0 (Windows NT 10.0; Win64; x64)"
                                + ENGINE
                                + "Chrome/131.0.0.0 Safari/537.36"));
        assertEquals(
                "Browser//iPhone",
                read(
                        "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X)"
                                + ENGINE
                                + "Version/17.5"));
    }

    @Test
    void readsTheFieldsOfIdAndKeepsOtherNames() {
        assertEquals(
                "Mail/16.0/iOS",
                read("name=Mail, version=16.0, vendor=Fruit, Inc., os=iOS, os-version=18.1"));
        assertEquals("Mail//", read("name=Mail, os-version=18.1"));
        assertEquals("Ltt.rs/0.4/Android", read("Ltt.rs/0.4 (Android 14)"));
        assertEquals("POP3//", read("POP3"));
        assertEquals("//", read(""));
    }
}
