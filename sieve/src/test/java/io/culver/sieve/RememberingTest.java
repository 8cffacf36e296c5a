package io.culver.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Outcome;
import io.culver.sieve.delivery.Outcome.SeenId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a script recognizes at the next message: duplicates, and whom it replied to. */
class RememberingTest {
    private final Set<String> seen = new HashSet<>();

    /** RFC 7352 §3 */
    @Test
    void findsDuplicatesByTheirMessageId() {
        String script = "require \"duplicate\"; if duplicate { discard; }";
        assertEquals(List.of(Duration.ofDays(7)), lifetimes(run(script, "<1@example.com>")));
        assertEquals(List.of(), run(script, "<1@example.com>").actions());
        assertEquals(1, run(script, "<2@example.com>").actions().size());
        assertEquals(List.of(), run(script, "").seen());
    }

    /** RFC 7352 §3 */
    @Test
    void separatesDuplicatesByHandleAndExtendsThemOnRequest() {
        String script =
                "require \"duplicate\"; if duplicate :seconds 60 :handle \"%s\" %s { discard; }";
        String id = "<1@example.com>";
        assertEquals(List.of(Duration.ofMinutes(1)), lifetimes(run(script.formatted("a", ""), id)));
        assertEquals(1, run(script.formatted("b", ""), id).actions().size());
        assertEquals(List.of(), run(script.formatted("a", ""), id).seen());
        Outcome extended = run(script.formatted("a", ":last"), id);
        assertEquals(List.of(), extended.actions());
        assertEquals(List.of(Duration.ofMinutes(1)), lifetimes(extended));
    }

    /** RFC 7352 §3.2, §3.3 */
    @Test
    void comparesIdsWhateverTheyWereTakenFrom() {
        String id = "<1@example.com>";
        assertEquals(1, run("require \"duplicate\"; if duplicate { discard; }", id).seen().size());
        for (String test :
                List.of(
                        "duplicate :header \"message-id\"",
                        "allof (header :matches \"message-id\" \"*\", duplicate :uniqueid \"${0}\")")) {
            String script = "require [\"duplicate\", \"variables\"]; if " + test + " { discard; }";
            assertEquals(List.of(), run(script, id).actions(), test);
        }
        String never = "require \"duplicate\"; if duplicate :seconds 0 { discard; }";
        assertEquals(1, run(never, id).actions().size());
    }

    /** An event that several systems report is new only once. RFC 7352 §5.2 */
    @Test
    void marksRepeatedAlertsAsSeen() {
        String script =
                """
                require ["duplicate", "variables", "imap4flags", "fileinto"];
                if header :matches "message-id" "ALERT: *" {
                  if duplicate :seconds 60 :uniqueid "${1}" { setflag "\\\\Seen"; }
                  fileinto "Alerts";
                }
                """;
        assertEquals(Flags.NONE, flags(run(script, "ALERT: disk full")));
        assertEquals(Flags.of(Flag.SEEN), flags(run(script, "ALERT: disk full")));
        assertEquals(Flags.NONE, flags(run(script, "ALERT: no power")));
    }

    private static Flags flags(Outcome outcome) {
        return assertInstanceOf(Action.Store.class, outcome.actions().getFirst()).flags();
    }

    /** RFC 5230 §4.2 */
    @Test
    void repliesWithOtherTextsHaveOtherHandles() {
        assertEquals(handle("vacation \"a\";"), handle("vacation :days 3 \"a\";"));
        assertNotEquals(handle("vacation \"a\";"), handle("vacation \"b\";"));
        assertNotEquals(handle("vacation \"a\";"), handle("vacation :subject \"a\" \"\";"));
        assertEquals(
                handle("vacation :handle \"x\" \"a\";"), handle("vacation :handle \"x\" \"b\";"));
    }

    /** Otherwise a sender would get a reply to each message. */
    @Test
    void repliesThatQuoteTheMessageHaveTheSameHandle() {
        String script =
                "if header :matches \"Message-ID\" \"*\" { vacation :subject \"Re: ${1}\" \"a\"; }";
        assertEquals(handle(script, "<1@example.com>"), handle(script, "<2@example.com>"));
    }

    private String handle(String vacation) {
        return handle(vacation, "");
    }

    private String handle(String vacation, String messageId) {
        Outcome outcome = run("require [\"vacation\", \"variables\"];" + vacation, messageId);
        return assertInstanceOf(Action.Reply.class, outcome.actions().getFirst()).handle();
    }

    private static List<Duration> lifetimes(Outcome outcome) {
        return outcome.seen().stream().map(SeenId::lifetime).toList();
    }

    private Outcome run(String script, String messageId) {
        String mail = "To: me@example.org\r\nMessage-ID: " + messageId + "\r\n\r\n";
        Outcome outcome =
                new ScriptSequence(List.of(ScriptSequence.Member.own(script)))
                        .run(
                                Running.delivery("ada@example.com", "me@example.org", mail),
                                new TestAccount(Set.copyOf(seen)),
                                Running.CLOCK);
        outcome.seen().forEach(id -> seen.add(id.id()));
        return outcome;
    }
}
