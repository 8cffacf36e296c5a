package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.Eventually;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** An export is complete or names its gaps, and has nothing beyond what was asked for. */
class CompleteEvidenceTest extends JmapFixture {
    private String officer;
    private String matter;

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.holds.four-eyes",
                false,
                "culver.lmtp.enabled",
                true,
                "culver.lmtp.port",
                0);
    }

    @BeforeEach
    void hold() {
        matter = "m" + UUID.randomUUID();
        officer = api.officer(matter);
        hold(ada);
    }

    private void hold(JmapUser user) {
        api.call(officer, "hold add", "matter", matter, "accounts", List.of(user.name())).ok();
    }

    @CanIgnoreReturnValue
    private JsonNode run(String command, String criterion, String... values) {
        return api.awaited(
                        officer,
                        api.call(officer, command, "matter", matter, criterion, List.of(values)))
                .ok();
    }

    /** The texts of all files. */
    private String export(String criterion, String... values) throws IOException {
        String file = run("hold export", criterion, values).findPath("file").asString();
        var request = api.request(officer, "/api/v1/file/download?file=" + file);
        var all = new StringBuilder();
        try (var zip =
                new ZipInputStream(
                        api.send(request, HttpResponse.BodyHandlers.ofInputStream()).body())) {
            while (zip.getNextEntry() != null) {
                all.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertTrue(all.toString().contains(matter));
        return all.toString();
    }

    @Test
    void hasForwardsAndDiscardedMailOfAnErasedAccount() throws IOException {
        String script =
                ada.create(
                        "SieveScript",
                        "name: 'a', blobId: '%s'"
                                .formatted(
                                        ada.upload(
                                                "if size :over 1M { redirect \"far@example.net\"; } discard;")));
        ada.call("SieveScript/set", "onSuccessActivateScript: '%s'".formatted(script));
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.deliver(
                    ada.name(), "Subject: thrown away\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        }
        Eventually.eventually(() ->
                !api.call(root, "message undelivered", "account", ada.name())
                        .ok()
                        .path("messages")
                        .isEmpty());
        api.call(
                        api.administrator("eraser", false, false),
                        "account delete",
                        "account",
                        ada.name(),
                        "now",
                        true)
                .ok();
        String whole = export("text");
        Stream.of("thrown away", "far@example.net", "eraser", "not_stored")
                .forEach(it -> assertTrue(whole.contains(it), it));
        assertFalse(export("text", "invoice").contains("thrown away"));
    }

    @Test
    void isIncompleteIfTheAddressHasANewAccount() throws IOException {
        api.call(root, "account delete", "account", ada.name()).ok();
        addNamed(ada.name());
        assertTrue(export("text").contains("INCOMPLETE"));
    }

    @Test
    void namesNoOtherSuspect() throws IOException {
        JmapUser other = JmapUser.add(api, root);
        hold(other);
        run("hold search", "custodians", other.name());
        assertFalse(export("custodians", ada.name()).contains(other.name()));
    }

    @ParameterizedTest
    @CsvSource({"address, @bücher.example", "text, the secret price", "to, blind@example.org"})
    void findsWhatAReaderWould(String criterion, String value) throws IOException {
        ada.append(
                "INBOX",
                "Delivered-To: blind@example.org\nFrom: a@xn--bcher-kva.example\nSubject: wanted\n\n> the secret\n> price\n");
        assertTrue(export(criterion, value).contains("wanted"));
    }

    @Test
    void listsTheMattersOfOneAccount() {
        assertEquals(
                List.of(matter),
                api.call(officer, "hold list", "account", ada.name())
                        .ok()
                        .findValuesAsString("matter"));
    }

    @Test
    void theConsoleTakesSeveralSenders() {
        Stream.of("a", "b", "c")
                .forEach(it -> ada.append("INBOX", "From: " + it + "@example.net\n\n"));
        String counsel = JmapUser.add(api, root).name();
        var _ = api.officer(counsel);
        Browser.assertSays(
                Browser.of(api, counsel)
                        .post(
                                "/holds/search",
                                "matter",
                                matter,
                                "from",
                                "a@example.net, b@example.net"),
                "2 of 3");
    }

    @Test
    void wordsApproveNoRecordOfOtherMail() throws IOException {
        ada.imap("CREATE Divorce");

        assertTrue(export("text").contains("Divorce"));
        assertFalse(export("text", "invoice").contains("Divorce"));
    }

    @Test
    void saysWhoAnErasedAccountWas() throws IOException {
        api.call(root, "account person", "account", ada.name(), "person", "Ada Example").ok();
        api.call(root, "account alias", "account", ada.name(), "alias", "sales-" + ada.name()).ok();
        api.call(root, "account delete", "account", ada.name(), "now", true).ok();
        assertTrue(export("text").matches("(?s).*sales-" + ada.name() + "[^\\r]*Ada Example.*"));
    }

    @Test
    void isIncompleteIfAnAliasHasMoved() throws IOException {
        String alias = "sales-" + ada.name();
        api.call(root, "account alias", "account", ada.name(), "alias", alias).ok();
        api.call(root, "account alias", "account", ada.name(), "alias", alias, "remove", true).ok();
        assertFalse(export("text").contains("INCOMPLETE"));
        api.call(root, "account alias", "account", JmapUser.add(api, root).name(), "alias", alias)
                .ok();
        assertTrue(export("text").contains("INCOMPLETE"));
    }
}
