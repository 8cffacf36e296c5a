package io.culver.imap.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatesTest {
    @ParameterizedTest
    @CsvSource({
        "11:25:52 --400, 11:25:52 -0400", "11:25:52 +.530, 11:25:52 +0530",
                "11:25:52 GMT, 11:25:52 +0000", "11:25:52, 11:25:52 +0000",
        "23:59:60 +0100, 23:59:59 +0100", "11:25:52 +9999, 11:25:52 +0000",
                "11:25:52 +0200 (CEST), 11:25:52 +0200", "11:25:52 -1030, 11:25:52 -1030"
    })
    void readsTheBestDateOfWhatDovecotAccepts(String written, String read) {
        assertEquals(
                Optional.of("18-Mar-2026 " + read),
                Dates.parseDateTime("18-Mar-2026 " + written).map(Dates::format));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "18-Mar-2026",
                "31-Feb-2026 11:25:52 +0000",
                "18-Mar-2026 24:25:52 +0000",
                "18-Mar-2026 11:25:61 +0000"
            })
    void refusesWhatIsNoTime(String written) {
        assertEquals(Optional.empty(), Dates.parseDateTime(written));
    }
}
