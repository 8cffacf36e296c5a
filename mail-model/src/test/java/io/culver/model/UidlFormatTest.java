package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of unique ids. */
class UidlFormatTest {
    private static final UidValidity VALIDITY = new UidValidity(4_000_000_000L);

    @ParameterizedTest
    @CsvSource({
        "%08Xu%08Xv, 0000001aee6b2800",
        "%08Xv%08Xu, ee6b28000000001a",
        "%v.%u, 4000000000.26",
        "%u, 26",
        "UID%04u-%Xv, UID0026-ee6b2800"
    })
    void makesTheIdsOfOtherServers(String format, String uidl) {
        assertEquals(uidl, UidlFormat.parse(format).of(new Uid(26), VALIDITY, Uidls.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "%v", "%f", "%u %v", "%u%", "\u00e4%u", "%060u"})
    void refusesWhatMakesNoUniqueIds(String format) {
        assertThrows(IllegalArgumentException.class, () -> UidlFormat.parse(format));
    }

    @ParameterizedTest
    @CsvSource({"%v.%u, 5.1 old 6.3 4000000000.4", "%u, 1 old 3.6 4.4000000000"})
    void onlyNewerMessagesHaveANewUidValidity(String format, String uidls) {
        var stored =
                new Uidls(
                        List.of(
                                new Uidls.Former(new UidValidity(5), new Uid(3)),
                                new Uidls.Former(new UidValidity(6), new Uid(4))),
                        Map.of(new Uid(2), "old"));
        assertEquals(
                uidls,
                IntStream.rangeClosed(1, 4)
                        .mapToObj(
                                uid -> UidlFormat.parse(format).of(new Uid(uid), VALIDITY, stored))
                        .collect(Collectors.joining(" ")));
    }
}
