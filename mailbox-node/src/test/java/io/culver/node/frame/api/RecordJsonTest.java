package io.culver.node.frame.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.EmailId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.node.admin.account.RenameAccount;
import java.time.Instant;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class RecordJsonTest {
    private static final OperationType RENAME = new OperationType(RenameAccount.class);

    public record Part(int count, Optional<Month> month) {
        public Part {
            if (count < 0) {
                throw new IllegalArgumentException("count is negative");
            }
        }
    }

    public record Whole(List<Part> parts, Optional<Instant> time, Optional<Long> size) {}

    public record Texts(GroupName group, EmailId id, Network network) {}

    /** RFC 3339 §5.6 */
    @ParameterizedTest
    @CsvSource({"1970-01-01T23:59:00+23:59", "1969-12-31T05:30:00-18:30"})
    void readsEveryOffset(String time) {
        assertEquals(
                Optional.of(Instant.EPOCH),
                RecordJson.readResult(Whole.class, "{\"time\":\"" + time + "\"}").time());
    }

    @Test
    void readsWhatItWrites() {
        var parts = List.of(new Part(0, Optional.of(Month.MAY)), new Part(2, Optional.empty()));
        var whole = new Whole(parts, Optional.of(Instant.EPOCH), Optional.of(Long.MAX_VALUE));
        assertEquals(
                """
                {"parts":[{"count":0,"month":"may"},{"count":2}],\
                "time":"1970-01-01T00:00:00Z","size":9223372036854775807}\
                """,
                RecordJson.write(whole));
        assertEquals(whole, RecordJson.readResult(Whole.class, RecordJson.write(whole)));

        var texts = new Texts(new GroupName("$a"), new EmailId(17), Network.parse("2001:db8::/48"));
        assertEquals(texts, RecordJson.readResult(Texts.class, RecordJson.write(texts)));
    }

    /** A server that does not know {@code keep} would run this. */
    @Test
    void leavesOutArgumentsThatAreNotUsed() {
        var rename = new RenameAccount(new LoginName("ada"), new LoginName("king"), false);
        assertEquals("{\"account\":\"ada\",\"newName\":\"king\"}", RecordJson.write(rename));
        assertEquals(rename, RecordJson.readArguments(RENAME, RecordJson.write(rename)));
    }

    @Test
    void skipsUnknownFieldsOfResults() {
        assertEquals(
                new Part(3, Optional.empty()),
                RecordJson.readResult(Part.class, "{\"later\":[{\"count\":1}],\"count\":3}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"account":"a"}                          | arguments.newName: missing
                    {"account":"a","newName":null}           | arguments.newName: missing
                    {"account":"a b","newName":"b"}          | arguments.account: login name has a character
                    {"account":7,"newName":"b"}              | arguments.account: must be a string
                    {"account":"a","account":"b"}            | arguments.account: given twice
                    {"account":"a","newName":"b","keep":"y"} | arguments.keep: must be true or false
                    {"account":"a","newName":"b","soon":1}   | arguments.soon: unknown; the running Culver takes account
                    {"account":"a","newName":"b"}{}          | arguments: must be a single object
                    {"account":"a"                           | arguments: not JSON
                    ["a"]                                    | arguments: must be an object
                    ''                                       | arguments: must be an object
                    """)
    void namesTheWrongArgument(String json, String error) {
        MailException refusal =
                assertThrows(MailException.class, () -> RecordJson.readArguments(RENAME, json));
        assertEquals(MailError.INVALID, refusal.error());
        assertTrue(String.valueOf(refusal.getMessage()).startsWith(error), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"parts":{}}                           | result.parts: must be an array
                    {"parts":[null]}                       | result.parts[0]: must be an object
                    {"parts":[{"count":1},{"count":1.5}]}  | result.parts[1].count: must be a whole number
                    {"parts":[{"count":4294967296}]}       | result.parts[0].count: out of range
                    {"parts":[{"count":-1}]}               | result.parts[0]: count is negative
                    {"parts":[{"count":1,"month":"x"}]}    | result.parts[0].month: unknown value: x
                    {"time":"+999999999-01-01T00:00:00Z"}  | result.time: not a time: +999999999-01-01T00:00:00Z
                    """)
    void namesThePathOfAWrongValue(String json, String error) {
        MailException refusal =
                assertThrows(MailException.class, () -> RecordJson.readResult(Whole.class, json));
        assertEquals(error, refusal.getMessage());
    }
}
