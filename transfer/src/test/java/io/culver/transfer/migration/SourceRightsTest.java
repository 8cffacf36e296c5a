package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Rights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a move, nobody has more rights than Dovecot gave them. */
class SourceRightsTest {
    private static Map<String, String> entries(String text) {
        return Stream.of(text.split(" "))
                .map(it -> it.split("=", -1))
                .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | $staff=lrs bob=l ada=lrswa | $staff=lrs bob=l -bob=rs
                    false | anyone=lr bob=             | anyone=lr -bob=lr
                    false | anyone=lr $temps=l         | anyone=lr $temps=l -$temps=r
                    false | bob=lrs !$locked=l         | bob=lrs $locked=l -$locked=rs
                    false | anyone=l bob=lr -cy=l      | anyone=l bob=lr -cy=l
                    true  | group:staff=lrs bob=l anyone=p | $staff=lrs bob=l
                    """)
    void narrowerEntriesReplaceWiderOnes(boolean addsUp, String there, String here) {
        Map<String, Rights> expected = new HashMap<>();
        entries(here).forEach((who, letters) -> expected.put(who, Rights.parse(letters)));
        assertEquals(
                expected,
                SourceRights.of(
                        entries(there),
                        addsUp,
                        "Team",
                        "ada",
                        new CollectingListener(new ArrayList<>())));
    }

    @Test
    void aGlobalEntryKeepsTheAccountClosed() {
        var listener = new CollectingListener(new ArrayList<>());
        assertEquals(
                Map.of(),
                SourceRights.of(entries("#bob=l #owner=lr"), false, "Team", "ada", listener));
        assertEquals(1, listener.leftOut().size());
    }
}
