package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.sieve.Absence;
import io.culver.node.admin.sieve.ListScripts;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.admin.sieve.Rule.Match;
import io.culver.node.admin.sieve.Rule.Part;
import io.culver.node.admin.sieve.SetAbsence;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code culver absence}; the replies that the relay gets show its effect. */
@Tag("slow")
class AbsenceNoteTest extends FilteredMailRig {
    @Test
    void theNoteArrivesAsItWasWritten() throws IOException, MessagingException {
        activate(OWN, FILES); // its variables must not reach the note
        Absence stored =
                operator.asUser(ada.value())
                        .run(
                                new SetAbsence(
                                        ada,
                                        Switch.ON,
                                        Optional.of(LINE),
                                        Optional.of(NOTE.replace("\n", "\r\n")),
                                        Optional.empty(),
                                        Optional.empty()));
        assertEquals(
                new Absence(
                        true,
                        LINE,
                        NOTE,
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        false,
                        true,
                        Optional.empty()),
                stored);

        assertEquals(Set.of("zoe@example.com"), answeredUpTo("zoe@example.com"));

        String unstuffed =
                sent().getFirst().text().replaceAll("(?m)^\\.", "").replace("\n", "\r\n");
        var reply =
                new MimeMessage(
                        Session.getInstance(new Properties()),
                        new ByteArrayInputStream(unstuffed.getBytes(UTF_8)));
        assertEquals(LINE, reply.getSubject());
        assertEquals(NOTE, reply.getContent().toString().replace("\r\n", "\n").stripTrailing());
        assertEquals(Map.of("INBOX", 1L), counts());
    }

    @Test
    void theNoteIsSentOnlyWhileItIsOnAndWithinItsTimes() throws IOException {
        Instant now = Instant.now();
        operator.run(away("soon", Optional.of(now.plusSeconds(3600)), Optional.empty()));
        deliver("early@example.com", "Subject: a");
        operator.run(keeping(Switch.OFF));
        deliver("off@example.com", "Subject: b");
        assertEquals("soon", operator.run(keeping(Switch.ON)).text());
        operator.run(
                away("over", Optional.empty(), Optional.of(Instant.parse("2999-01-01T00:00:00Z"))));
        operator.run(
                new PutScript(
                        ada,
                        ABSENCE,
                        new ScriptText(script(ABSENCE).replace("2999-", "2001-")),
                        Optional.empty()));
        deliver("late@example.com", "Subject: c");
        operator.run(
                away("now", Optional.of(now.minusSeconds(1)), Optional.of(now.plusSeconds(3600))));

        assertEquals(Set.of("zoe@example.com"), answeredUpTo("zoe@example.com"));
        assertEquals(Map.of("INBOX", 4L), counts());
    }

    @Test
    void theNoteAnswersMailToAnAliasAndFiledMailButNoDiscardedMail() throws IOException {
        command("account", "alias", ada.value(), "lovelace");
        operator.run(away("away"));
        operator.run(filing(Part.SUBJECT, Match.IS, "filed", "Archive"));
        command("filter", "add", ada.value(), "subject", "is", "unwanted", "--discard");
        deliver("unwanted@example.com", "Subject: unwanted");
        deliver("filed@example.com", "Subject: filed");
        deliver("alias@example.com", "To: lovelace@example.org");
        eventually(() -> sent().size() >= 2);
        assertEquals(
                Set.of("filed@example.com", "alias@example.com", "zoe@example.com"),
                answeredUpTo("zoe@example.com"));
    }

    @Test
    void refusesANoteBesideAScriptThatAnswersOrRejects() {
        operator.run(
                new PutScript(
                        ada,
                        new ScriptName("inner"),
                        new ScriptText("require \"vacation\"; if true { vacation \"mine\"; }"),
                        Optional.empty()));
        activate(OWN, "require \"include\"; include \"inner\";");
        assertTrue(
                operator.refused(MailError.CANNOT, away("away"))
                        .contains(OWN + " sends automatic replies"));
        activate(OWN, "require \"ereject\"; if size :over 1M { ereject \"big\"; }");
        assertTrue(operator.refused(MailError.CANNOT, away("away")).contains("rejects mail"));
        operator.refused(MailError.CANNOT, forwarding("a", "a@example.net", false));
        assertEquals(List.of("  inner", "* " + OWN), command("sieve", "list", ada.value()));

        activate(OWN, "require \"vacation\"; if false # true\n{ vacation \"switched off\"; }");
        assertTrue(operator.run(away("away")).running());
    }

    @Test
    void storesNothingIfOnlyOneScriptHasRoom() {
        IntStream.range(1, UserScripts.MAX)
                .forEach(i ->
                        operator.run(
                                new PutScript(
                                        ada,
                                        new ScriptName("s" + i),
                                        new ScriptText("keep;"),
                                        Optional.empty())));
        operator.refused(MailError.LIMIT, away("away"));
        assertEquals(UserScripts.MAX - 1, operator.run(new ListScripts(ada)).scripts().size());
    }
}
