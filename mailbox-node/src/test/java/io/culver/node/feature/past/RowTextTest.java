package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.frame.api.RecordJson;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The two forms in which {@code timeline show} prints a row. */
class RowTextTest {
    private static final String ID = "5b0c7a52-6f1d-4c0e-9a43-0d2f6c1e8b77_17-19a";

    private static TimelineRow row(String more) {
        String json =
                ("{'id': '%s', 'time': '2026-01-23T14:12:09.120Z', 'kind': 'moved', 'mailbox': 'Tax'"
                                + ", 'target': 'INBOX', 'messages': 3, 'device': '', 'by': {'kind': 'operator'}%s}")
                        .formatted(ID, more);
        return RecordJson.readResult(TimelineRow.class, json.replace('\'', '"'));
    }

    @Test
    void aTerminalGetsSentencesAndAPipeOneLine() {
        TimelineRow row =
                row(
                        ", 'offer': 'undo', 'targetOwner': 'team', 'subjects': ['Pay\\u001bslip']"
                                + ", 'copies': [{'owner': 'team', 'mailbox': 'Work', 'messages': 2}]"
                                + ", 'result': {'id': 'r17-19u0', 'time': '2026-01-23T15:00:00Z', 'messages': 1, 'by': {'kind': 'operator'}}");

        assertEquals(
                List.of(
                        "r17-19a  2026-01-23T14:12:09Z  3 messages moved from \"Tax\" to \"INBOX\" of team",
                        "    [operator]",
                        "    - Pay?slip",
                        "    2 copies stay in \"Work\" of team",
                        "    undone for 1 message at 2026-01-23T15:00:00Z [operator]"),
                RowText.lines(row));
        assertEquals(
                ID + " 2026-01-23T14:12:09.120Z moved 3 \"Tax -> INBOX of team\" [operator]",
                row.text());
        assertEquals(row.id().name(), new RowId("r17-19a").name());
    }
}
