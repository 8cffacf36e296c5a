package io.culver.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.sieve.ScriptSequence.Member;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What scripts decide together: one for all users, the user's own, and another for all. */
class ScriptSequenceTest {
    private static final String REQUIRE =
            """
            require ["fileinto", "copy", "imap4flags", "editheader", "variables", "vacation", "reject", "enotify",
              "duplicate"];
            """;

    private static Outcome run(String before, String own, String after) {
        return Running.run(
                List.of(
                        Member.global("before", REQUIRE + before),
                        Member.own(REQUIRE + own),
                        Member.global("after", REQUIRE + after)),
                Running.delivery(
                        "ada@example.com", "me@example.org", "To: me@example.org\r\n\r\n"));
    }

    /** The actions, without their texts and headers. */
    private static String shown(Outcome outcome) {
        return Running.actions(outcome)
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith(" "))
                .map(line -> line.replaceFirst(" from .*", ""))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    stop;                  | stop;               | stop;          | store INBOX
                    fileinto "Spam";       | fileinto "A";       | fileinto "B";  | store Spam
                    discard;               | keep;               | keep;          | discard
                    stop;                  | fileinto "A";       | fileinto "B";  | store A
                    keep;                  | keep;               | fileinto "B";  | store B
                    keep;                  | discard;            | keep;          | discard
                    fileinto "A"; keep;    | fileinto :copy "A"; | stop;          | store A, store INBOX
                    fileinto "INBOX";      | discard;            | stop;          | store INBOX
                    fileinto :copy "INBOX"; | discard;           | stop;          | store INBOX
                    fileinto :copy "INBOX"; | keep;              | discard;       | store INBOX
                    addflag "a";           | addflag "b";        | stop;          | store INBOX flags [a, b]
                    addflag "a";           | fileinto "A";       | stop;          | store A flags [a]
                    stop;                  | keep :flags "a";    | stop;          | store INBOX flags [a]
                    set "a" "x";           | fileinto "A${a}";   | stop;          | store A
                    addheader "X" "x";     | if exists "X" { discard; } | stop;   | discard
                    redirect :copy "a@b.c"; | redirect "a@B.c";  | stop;          | redirect a@b.c
                    vacation "one";        | vacation "two";     | stop;          | reply to ada@example.com, store INBOX
                    vacation "one";        | reject "no";        | stop;          | reject
                    fileinto :copy "A";    | reject "no";        | stop;          | store A, reject
                    notify "mailto:a@b.c"; | notify "mailto:a@b.c,d@b.c"; | discard; | notify a@b.c, notify d@b.c
                    """)
    void eachRunsWhileTheMessageIsKept(String before, String own, String after, String result) {
        Outcome outcome = run(before, own, after);
        assertEquals(Optional.empty(), outcome.failure());
        assertEquals(result, shown(outcome));
    }

    @Test
    void aFailedScriptHasNoEffectAndEndsTheSequence() {
        String failing =
                "addheader \"X\" \"x\"; if duplicate :uniqueid \"1\" {} keep; reject \"no\";";
        Outcome outcome = run("fileinto :copy \"A\"; addflag \"a\";", failing, "discard;");

        assertEquals("store A\nstore INBOX flags [a]\n", Running.actions(outcome));
        assertEquals(List.of(), outcome.seen());
        assertEquals(Optional.empty(), outcome.failure().orElseThrow().globalScript());
    }

    @Test
    void namesAScriptForAllUsersThatFails() {
        Outcome outcome = run("nonsense", "discard;", "discard;");

        assertEquals("store INBOX", shown(outcome));
        assertEquals(Optional.of("before"), outcome.failure().orElseThrow().globalScript());
    }

    @Test
    void aScriptThatIsNotReachedCannotFail() {
        assertEquals(Optional.empty(), run("discard;", "nonsense", "nonsense").failure());
    }

    @Test
    void theUserHasLimitsAndActionsOfTheirOwn() {
        String four =
                "redirect \"a@b.c\"; redirect \"b@b.c\"; redirect \"c@b.c\"; redirect \"d@b.c\";";
        Outcome outcome = run("redirect :copy \"archive@b.c\";", four, "");

        assertEquals(5, outcome.actions().size());
        assertEquals(
                Set.of(new Action.Redirect("archive@b.c", Optional.empty())), outcome.global());
    }
}
