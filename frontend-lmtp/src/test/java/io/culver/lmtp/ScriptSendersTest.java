package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.filter.RedirectSender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In whose name the mail of scripts leaves. */
class ScriptSendersTest {
    private static final String EVE = "eve@example.org";
    private static final String ADA = "ada@example.org";
    private static final String MAIL =
            "Subject: news\nFrom: Carl <carl@example.net>\nTo: eve@example.org\n\nText\n";
    private static final String REQUIRE =
            "require [\"vacation\", \"enotify\", \"editheader\", \"variables\"];";
    private static final String REDIRECT = "redirect \"bob@example.net\";";
    private static final String AS_ADA =
            "deleteheader \"From\"; addheader \"From\" \"ada@example.org\";";
    private static final String CARL = "From: Carl <carl@example.net>";

    @TempDir private Path directory;

    private String sent(String before, String script, String after, boolean allowsAny)
            throws IOException {
        var host =
                new DeliveryHost(
                        directory,
                        false,
                        DeliveryHost.filters(
                                before.isEmpty() ? "" : REQUIRE + before,
                                after.isEmpty() ? "" : REQUIRE + after,
                                new RedirectSender.Original(),
                                allowsAny));
        try (host) {
            host.addAccount(ADA, "INBOX");
            host.addAccount(EVE, "INBOX");
            host.setScript(EVE, REQUIRE + script);
            host.deliver("carl@example.net", EVE, MAIL);
        }
        assertEquals(1, host.relay.sent.size());
        return host.relay.sent.getFirst();
    }

    private static String senders(String message) {
        return message.lines()
                .takeWhile(it -> !it.isEmpty())
                .filter(it -> it.matches("(?i)(resent-)?(from|sender):.*"))
                .collect(Collectors.joining("~"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Ada <ada@example.org>                      | eve@example.org      | ''
                    nobody@example.net                         | eve@example.org      | ''
                    Eve <eve+shop@example.org>                 | eve+shop@example.org | Eve
                    \\"ada@example.org\\" <eve@example.org>    | eve@example.org      | ada at example.org
                    \\"eve+ada@example.org\\"@example.org      | eve@example.org      | ''
                    """)
    void aReplyLeavesUnderAnAddressOfTheUser(String from, String address, String name)
            throws IOException {
        String reply =
                sent(
                        "",
                        "set \"a\" \"" + from + "\"; vacation :from \"${a}\" \"Away\";",
                        "",
                        false);
        assertTrue(reply.contains("from=" + address + ", fromName=" + name + ","), reply);
    }

    @Test
    void soDoesANotification() throws IOException {
        assertEquals(
                "From: " + EVE,
                senders(
                        sent(
                                "",
                                "notify :from \"Ada <ada@example.org>\" \"mailto:bob@example.net\";",
                                "",
                                false)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    addheader "X-Note" "a";                                                  | From: Carl <carl@example.net>
                    deleteheader "From";                                                     | From: Carl <carl@example.net>
                    deleteheader "From"; addheader "From" "ada@example.org";                 | From: Carl <carl@example.net>
                    addheader "from" "ada@example.org";                                      | From: Carl <carl@example.net>
                    addheader :last "Sender" "ada@example.org";                              | From: Carl <carl@example.net>
                    addheader "Resent-From" "ada@example.org";                               | From: Carl <carl@example.net>
                    deleteheader "From"; addheader "From" "ada";                             | From: Carl <carl@example.net>
                    deleteheader "From"; addheader "From" "Eve <eve@example.org>";           | From: Eve <eve@example.org>
                    deleteheader "From"; addheader "From" "<eve@example.org> ada@example.org"; | From: eve@example.org
                    deleteheader "From"; addheader "From" "Ève <eve@example.org>"; | From: =?UTF-8?Q?=C3=88ve?= <eve@example.org>
                    addheader "Sender" "eve@example.org";                                    | Sender: eve@example.org~From: Carl <carl@example.net>
                    """)
    void aRedirectHasItsOriginalSendersOrTheUser(String edits, String expected) throws IOException {
        assertEquals(expected, senders(sent("", edits + REDIRECT, "", false)));
    }

    @Test
    void theOperatorsRedirectDoesNotCarryAUsersEdit() throws IOException {
        assertEquals(CARL, senders(sent("", AS_ADA, REDIRECT, false)));
    }

    @Test
    void theOperatorsEditStaysInAUsersRedirect() throws IOException {
        assertEquals(
                "From: " + ADA,
                senders(sent(AS_ADA, "addheader \"X-Note\" \"a\";" + REDIRECT, "", false)));
    }

    @Test
    void theOperatorsReplyKeepsItsSender() throws IOException {
        assertTrue(
                sent("vacation :from \"ada@example.org\" \"Away\";", "keep;", "", false)
                        .contains("from=" + ADA));
    }

    @Test
    void aSettingAllowsAnySender() throws IOException {
        assertEquals("From: " + ADA, senders(sent("", AS_ADA + REDIRECT, "", true)));
    }

    @Test
    void anEditedRedirectHidesNoFieldBehindABareCarriageReturn() throws IOException {
        try (var host = new DeliveryHost(directory)) {
            host.addAccount(EVE, "INBOX");
            host.setScript(EVE, REQUIRE + "addheader \"X-Note\" \"a\";" + REDIRECT);
            host.deliver("carl@example.net", EVE, "X-A: 1\rSender: ada@example.org\n" + MAIL);
            assertEquals(CARL, senders(host.relay.sent.getFirst()));
        }
    }

    @Test
    void aCatchAllRejectsUnderItsLoginName() throws IOException {
        try (var host = new DeliveryHost(directory)) {
            host.addAccount(EVE, "INBOX");
            host.alias(EVE, "@example.org");
            host.setScript(EVE, "require \"reject\"; reject \"Bitte überweisen\";");
            host.deliver("carl@example.net", "ceo@example.org", MAIL);
            assertTrue(
                    host.relay.sent.getFirst().contains("from=" + EVE), host.relay.sent::toString);
        }
    }
}
