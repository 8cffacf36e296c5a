package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.standalone.http.JmapUser.refusal;
import static io.culver.standalone.http.JmapUser.texts;
import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class JmapSendingTest extends SendingFixture {
    /** RFC 8621 §7, §7.3, §7.5 */
    @Test
    void sendsWithoutBccAndThenFilesTheDraft() {
        String body = ".\nBcc: in the text\n".repeat(30_000);
        JsonNode responses =
                ada.calls(
                        "['EmailSubmission/set', {accountId: '"
                                + ada.account()
                                + "', create: {s: {"
                                + of(
                                        "From: ADA~To: b@x~bCC: b@x,~ secret@x~Resent-Bcc: secret@y~Cc: G: c@x;~~"
                                                + body)
                                + "}}, onSuccessUpdateEmail: {'#s': {"
                                + ada.into("Sent")
                                + "}}}, 'c']");
        JsonNode sent = responses.at("/0/1/created/s");
        assertEquals(
                List.of(ada.name(), "b@x", "c@x", "secret@x"), sent.findValuesAsString("email"));
        assertEquals("final", sent.path("undoStatus").asString());
        assertTrue(sent.path("sendAt").asString().matches("[-0-9]+T[:0-9]+Z"));
        assertEquals(
                List.of("MAIL FROM:<" + ada.name() + ">", "RCPT TO:<secret@x>"),
                List.of(relay.accepted().getFirst().mail(), relay.accepted().getFirst().rcpt()));
        assertTrue(
                ("From: " + ada.name() + "\nTo: b@x\nCc: G: c@x;\n\n" + body + "\n\nText\n")
                        .equals(relay.accepted().getFirst().text().replace("\n..", "\n.")));
        assertEquals("Email/set", responses.at("/1/0").asString());
        assertEquals(1, ada.mailbox("Sent").path("totalEmails").asInt());
        assertEquals(
                "notFound",
                ada.update(
                        "EmailSubmission", sent.path("id").asString(), "undoStatus: 'canceled'"));
        assertEquals(
                json("[]"),
                ada.call(
                                "EmailSubmission/query",
                                "sort: [{property: 'emailId'}, {property: 'threadId'}, {property: 'sentAt'}]")
                        .path("ids"));
    }

    /** RFC 8621 §7.5, §9.6 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    From: boss@example.org~To: b@x | forbiddenFrom
                    From: ADA~Sender: boss@example.org~To: b@x | forbiddenFrom
                    From: ADA, boss@example.org~Sender: ADA~To: b@x | forbiddenFrom
                    From: ADA~Resent-From: boss@example.org~To: b@x | forbiddenFrom
                    From: ADA~from: boss@example.org~To: b@x | invalidEmail from
                    From: ADA (boss@example.org)~To: b@x | invalidEmail header:From
                    From: (") boss@example.org (") <ADA>~To: b@x | invalidEmail header:From
                    From: ADA~From : boss@example.org~To: b@x | invalidEmail headers
                    From: ADA~To: b@x~no field~Bcc: c@x | invalidEmail headers
                    To: b@x | invalidEmail from
                    From: ADA~To: G:; | noRecipients
                    From: ADA~To: b@x, unfinished | invalidRecipients unfinished
                    """)
    void refusesOtherSendersAndUnclearHeaders(String header, String expected) {
        assertEquals(expected, send(of(header)));
        assertEquals(List.of(), relay.accepted());
    }

    /** RFC 8621 §7.5, §9.6 */
    @Test
    void checksEnvelopePasswordAndIds() {
        String mail = of("From: ADA~To: b@x");
        String enveloped = mail + ", envelope: {mailFrom: {email: '%s'}, rcptTo: [{email: '%s'}]}";
        assertEquals("forbiddenMailFrom", send(enveloped.formatted("boss@example.org", "b@x")));
        assertEquals(
                "invalidRecipients b@x>\r\nDATA",
                send(enveloped.formatted(ada.name(), "b@x>\\r\\nDATA")));
        assertEquals(
                "invalidProperties identityId emailId", send("identityId: 'a', emailId: 'M99'"));
        JmapUser restricted = ada.withAppPassword(root, "noSend");
        assertEquals("forbiddenToSend", restricted.tryCreate("EmailSubmission", mail));
        assertEquals(
                "forbidden", restricted.update("VacationResponse", "singleton", "isEnabled: true"));
        assertEquals("tooLarge 1000000", send(of("From: ADA~To: b@x~~" + "a\n".repeat(400_000))));
        assertEquals(List.of(), relay.accepted());
        assertEquals("", send(enveloped.formatted(ada.name(), "other@x")));
        assertEquals("RCPT TO:<other@x>", relay.accepted().getFirst().rcpt());
    }

    /** RFC 8621 §7.5 */
    @Test
    void limitsRecipientsButNotForARelayThatIsAway() {
        IntFunction<String> to =
                count ->
                        of(
                                IntStream.range(0, count)
                                        .mapToObj(it -> it + "@x")
                                        .collect(Collectors.joining(",~ ", "From: ADA~To: ", "")));
        assertEquals("tooManyRecipients 100", send(to.apply(101)));
        relay.reply("RCPT TO:<7@", () -> "451 local error");
        assertEquals(
                "serverUnavailable",
                ada.error("EmailSubmission/set", "create: {a: {" + to.apply(100) + "}}"));
        relay.recover();
        assertEquals(
                List.of("", "", "rateLimit"),
                Stream.of(100, 100, 1).map(it -> send(to.apply(it))).toList());
        assertEquals(2, relay.accepted().size());
    }

    /** RFC 8620 §3.6.2 */
    @Test
    void keepsTheDraftAndRepeatsNothingIfTheRelayFails() {
        String call =
                "create: {a: {"
                        + of("From: ADA~To: b@x, c@x")
                        + "}}, onSuccessDestroyEmail: ['#a']";
        var attempts = new AtomicInteger();
        relay.reply("RCPT TO:<c@", () -> "550 unknown");
        assertEquals("invalidRecipients c@x", refusal(ada.call("EmailSubmission/set", call)));
        relay.recover();
        relay.reply(
                SmtpSink.DOT, () -> attempts.incrementAndGet() == 1 ? SmtpSink.CLOSE : "554 spam");
        assertEquals("serverPartialFail", ada.error("EmailSubmission/set", call));
        assertEquals(1, attempts.get());
        assertEquals("forbiddenToSend", refusal(ada.call("EmailSubmission/set", call)));
        assertEquals(1, ada.mailbox("Drafts").path("totalEmails").asInt());
        relay.recover();
        ada.call("EmailSubmission/set", call);
        assertEquals(0, ada.mailbox("Drafts").path("totalEmails").asInt());
    }

    /** RFC 8621 §6, §9.6 */
    @Test
    void identitiesAreTheAddressesOfTheAccount() {
        String alias = "a" + ada.name();
        Stream.of(alias, "@example.org")
                .forEach(it ->
                        api.call(root, "account alias", "account", ada.name(), "alias", it).ok());
        JsonNode before = ada.call("Identity/get", "");
        assertEquals(List.of(ada.name(), alias), before.findValuesAsString("email"));
        assertEquals("forbiddenFrom", ada.tryCreate("Identity", "email: 'boss@example.org'"));
        assertEquals("forbiddenFrom", send(of("From: boss@example.org~To: b@x")));
        assertEquals("forbidden", ada.destroy("Identity", identity()));
        assertEquals(
                "invalidProperties email bcc",
                ada.update("Identity", identity(), "email: 'b@x', bcc: 1"));
        String added = ada.create("Identity", "email: '" + alias + "', htmlSignature: '<b>A</b>'");
        assertEquals("", ada.update("Identity", identity(), "name: 'Ada'"));
        JsonNode changes = ada.call("Identity/changes", "sinceState: " + before.path("state"));
        assertEquals(
                List.of(List.of(added), List.of(identity())),
                List.of(texts(changes.path("created")), texts(changes.path("updated"))));
        String mail = of("From: " + alias + "~To: b@x");
        assertEquals("", send(mail));
        api.call(root, "account alias", "remove", true, "account", ada.name(), "alias", alias).ok();
        assertEquals("forbiddenFrom", send(mail));
        assertEquals(List.of("Ada"), ada.call("Identity/get", "").findValuesAsString("name"));
        IntStream.range(0, 29).forEach(_ -> ada.create("Identity", "email: '" + ada.name() + "'"));
        assertEquals("overQuota", ada.tryCreate("Identity", "email: '" + ada.name() + "'"));
    }

    /** RFC 8621 §1.5, §8, §8.1 */
    @Test
    void theVacationResponseIsTheAbsenceNote() throws IOException {
        String note =
                "isEnabled: true, subject: 'Away', textBody: 'Bis\\nspäter', htmlBody: '<p>--note', fromDate: '2020-01-01T00:00:00Z', toDate: null";
        assertEquals(
                "singleton singleton",
                refusal(
                        ada.call(
                                "VacationResponse/set",
                                "create: {a: {}}, destroy: ['singleton']")));
        try (Stream<String> events =
                api.send(
                                ada.request("/jmap/events?types=VacationResponse&closeafter=state"),
                                HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            assertEquals("", ada.update("VacationResponse", "singleton", note));
            String state = ada.call("VacationResponse/get", "").path("state").asString();
            assertTrue(events.anyMatch(it -> it.contains(state)));
        }
        assertEquals(
                json("[{id: 'singleton', " + note + "}]"),
                ada.call("VacationResponse/get", "").path("list"));
        assertEquals(
                "Bis\nspäter",
                api.call(root, "absence show", "account", ada.name()).ok().path("text").asString());
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.deliver(ada.name(), ("To: " + ada.name() + "\r\n\r\n").getBytes(UTF_8));
        }
        eventually(() -> !relay.accepted().isEmpty());
        JsonNode reply =
                ada.call(
                        "Email/parse",
                        "blobIds: ['"
                                + ada.upload(relay.accepted().getFirst().text())
                                + "'], properties: ['bodyValues', 'header:Auto-Submitted'], fetchAllBodyValues: true");
        assertEquals(List.of("Bis\nspäter", "<p>--note"), reply.findValuesAsString("value"));
        assertEquals(" auto-replied", reply.findValue("header:Auto-Submitted").asString());
        api.call(root, "absence set", "account", ada.name(), "state", "on", "text", "Other").ok();
        assertTrue(ada.call("VacationResponse/get", "").at("/list/0/htmlBody").isNull());
        api.call(
                        root,
                        "sieve put",
                        "account",
                        ada.name(),
                        "name",
                        "culver-absence",
                        "script",
                        "keep;")
                .ok();
        assertEquals("forbidden", ada.update("VacationResponse", "singleton", note));
    }

    /** RFC 8620 §2; RFC 8621 §1.3.2, §1.4 */
    @Test
    void noShareGivesTheRightToSend() {
        JmapUser guest = JmapUser.add(api, root);
        ada.imap("SETACL INBOX " + guest.name() + " lrswipkxtea");
        JsonNode accounts = guest.session().path("accounts");
        assertEquals(
                json("{maxDelayedSend: 0, submissionExtensions: {}}"),
                accounts.path(guest.account()).findValue("urn:ietf:params:jmap:submission"));
        assertNull(accounts.required(ada.account()).findValue("urn:ietf:params:jmap:submission"));
        assertEquals("accountNotSupportedByMethod", guest.in(ada).error("Identity/get", ""));
        assertEquals("forbiddenFrom", sendAs(guest, ada.name()));
    }

    /** RFC 8621 §7 */
    @Test
    void theEnvelopeHasTheIdentityIfThatDiffersFromTheHeader() {
        api.call(root, "account alias", "account", ada.name(), "alias", "a" + ada.name()).ok();
        assertEquals(
                "", send(of("From: aADA~To: b@x")) + send(of("From: aADA~Sender: ADA~To: b@x")));
        assertEquals(
                Collections.nCopies(2, "MAIL FROM:<" + ada.name() + ">"),
                relay.accepted().stream().map(it -> it.mail()).toList());
    }

    /** RFC 6531 §3.2 */
    @Test
    void internationalDomainsNeedNoSmtpUtf8() {
        JmapUser user = addNamed("ada@bücher.example");
        assertEquals("", sendAs(user, user.name()));
        String imported =
                ada.call(
                                "Email/import",
                                "emails: {a: {blobId: '"
                                        + ada.upload(
                                                "From: "
                                                        + ada.name()
                                                        + "\r\nTo: b@x, info@bücher.example\r\n\r\n")
                                        + "', "
                                        + ada.into("Drafts")
                                        + "}}")
                        .at("/created/a/id")
                        .asString();
        assertEquals("", send("identityId: '" + identity() + "', emailId: '" + imported + "'"));
        assertEquals("", user.tryCreate("Identity", "email: 'ada@xn--bcher-kva.example'"));
        for (String it :
                List.of(
                        "from: 'ada@bücher.example'",
                        "from: 'Bücher'",
                        "text: '@bücher.example'")) {
            assertEquals(
                    1, user.call("Email/query", "filter: {" + it + "}").path("ids").size(), it);
        }
        assertEquals(2, relay.accepted().size());
        for (SmtpSink.Mail it : relay.accepted()) {
            assertTrue(it.mail().endsWith(">"), it.mail());
            assertTrue(
                    it.text().contains("@xn--bcher-kva.example")
                            && !it.text().contains("culver.invalid"),
                    it.text());
        }
    }

    /** RFC 2231 §3 */
    @ParameterizedTest
    @CsvSource({"報告, 55", "я, 170", "a😀 %;, 50", "a, 255"})
    void longFileNamesAreContinued(String piece, int count) {
        String name = piece.repeat(count) + ".pdf";
        String email =
                ada.create(
                        "Email",
                        ada.into("Drafts")
                                + ", from: [{email: '"
                                + ada.name()
                                + "'}], to: [{email: 'b@x'}], attachments: [{blobId: '"
                                + ada.upload("a")
                                + "', name: '"
                                + name
                                + "'}]");
        assertEquals(
                name,
                ada.email(email, "properties: ['attachments']")
                        .at("/attachments/0/name")
                        .asString());
        assertEquals("", send("identityId: '" + identity() + "', emailId: '" + email + "'"));
        assertEquals(
                List.of(),
                relay.accepted().getFirst().text().lines().filter(it -> it.length() > 78).toList());
    }

    /** RFC 8621 §7.5 */
    @Test
    void namesARecipientThatTheRelayDefers() {
        relay.reply("RCPT TO:<c@", () -> "450 4.1.2 Domain not found");
        assertEquals("invalidRecipients c@x", send(of("From: ADA~To: b@x, c@x, d@x")));
        assertEquals(List.of(), relay.accepted());
    }
}
