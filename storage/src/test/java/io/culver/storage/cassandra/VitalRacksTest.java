package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VitalRacksTest {
    /** Each word is a range of tokens, and each letter the rack of one of its replicas. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    abc bca,     ''
                    abc abd bcd, ''
                    aaa aaa,     ''
                    aabbc,       ''
                    aab aba,     a
                    aab abb,     ab
                    abc aab,     a
                    aaabc,       a
                    ab bc,       abc
                    a b,         ab
                    """)
    void aRackIsVitalIfARangeHasNoQuorumWithoutIt(String ranges, String vital) {
        List<List<String>> racks =
                Stream.of(ranges.split(" ", -1))
                        .map(it -> it.chars().mapToObj(Character::toString).toList())
                        .toList();

        assertEquals(vital, String.join("", VitalRacks.among(racks)));
    }
}
