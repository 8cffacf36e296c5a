package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.standalone.http.JmapUser.texts;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** RFC 9661 */
class JmapSieveTest extends JmapFixture {
    private static final String TYPE = "SieveScript";
    private static final String FORWARD = "redirect \"eve@b.example\";";

    private String blob(String text) {
        return "blobId: '" + ada.upload(text) + "'";
    }

    private JsonNode set(String arguments) {
        return ada.call(TYPE + "/set", arguments);
    }

    private List<String> query(String arguments) {
        return texts(ada.call(TYPE + "/query", arguments).path("ids"));
    }

    private static String activating(String script) {
        return "create: {a: {" + script + "}}, onSuccessActivateScript: '#a'";
    }

    @Test
    void aScriptKeepsItsIdOverANewNameAndText() {
        String id = set(activating(blob("keep;"))).at("/created/a/id").asString();
        JsonNode before = ada.call(TYPE + "/get", "");
        assertEquals("", ada.update(TYPE, id, "name: 'Ä', " + blob("stop; # ä\r\n")));

        JsonNode script = ada.call(TYPE + "/get", "").at("/list/0");
        assertEquals(
                json(
                        "{id: '"
                                + id
                                + "', name: 'Ä', isActive: true, blobId: "
                                + script.path("blobId")
                                + "}"),
                script);
        assertEquals(
                "stop; # ä\r\n",
                api.send(
                                ada.download(script.path("blobId").asString()),
                                HttpResponse.BodyHandlers.ofString())
                        .body());
        assertEquals(
                List.of(id),
                texts(
                        ada.call(TYPE + "/changes", "sinceState: " + before.path("state"))
                                .path("updated")));
    }

    @Test
    void aScriptThatIsRenamedDuringAVacationKeepsRunning() {
        String id = set(activating(blob("keep;"))).at("/created/a/id").asString();
        assertEquals("", ada.update("VacationResponse", "singleton", "isEnabled: true"));
        assertEquals("", ada.update(TYPE, id, "name: 'a \"new\" name'"));
        assertEquals("", ada.update("VacationResponse", "singleton", "isEnabled: false"));

        assertEquals(List.of(id), query("filter: {isActive: true}"));
    }

    @Test
    void activatesOnlyIfAllSucceeds() {
        JsonNode created = set(activating("name: 'a', " + blob("keep;"))).at("/created/a");
        assertTrue(created.path("isActive").asBoolean());
        String first = created.path("id").asString();
        String second = ada.create(TYPE, "name: 'B', " + blob("stop;"));
        assertEquals(List.of(first, second), query("sort: [{property: 'name'}]"));
        assertEquals(List.of(second, first), query("sort: [{property: 'isActive'}]"));

        String switching =
                "onSuccessDeactivateScript: true, onSuccessActivateScript: '" + second + "'";
        assertEquals(
                "sieveIsActive", JmapUser.refusal(set(switching + ", destroy: ['" + first + "']")));
        assertTrue(set("onSuccessActivateScript: '#none'").path("updated").isNull());
        assertEquals(List.of(first), query("filter: {isActive: true}"));
        assertEquals(
                json("{" + first + ": {isActive: false}, " + second + ": {isActive: true}}"),
                set(switching + ", update: {" + second + ": {name: 'C'}}").path("updated"));
        assertEquals(
                json("{" + second + ": {isActive: false}}"),
                set("onSuccessDeactivateScript: true").path("updated"));
        assertEquals("", ada.destroy(TYPE, second));
        assertEquals(List.of(first), query(""));
    }

    @Test
    void refusesWhatIsWrong() {
        String valid = blob("keep;");
        String id = ada.create(TYPE, "name: 'a', " + valid);
        assertEquals(
                id,
                set("create: {a: {name: 'a', " + valid + "}}")
                        .at("/notCreated/a/existingId")
                        .asString());
        assertEquals("alreadyExists " + id, ada.update(TYPE, ada.create(TYPE, valid), "name: 'a'"));
        assertEquals("invalidProperties name", ada.update(TYPE, id, "name: 'a\\nb'"));
        assertEquals("invalidProperties isActive", ada.update(TYPE, id, "isActive: true"));
        assertEquals("invalidProperties blobId", ada.tryCreate(TYPE, "name: 'b'"));
        assertEquals("blobNotFound S1", ada.tryCreate(TYPE, "blobId: 'S1'"));
        assertEquals("stateMismatch", ada.error(TYPE + "/set", "ifInState: 's'"));
        assertTrue(ada.call(TYPE + "/validate", valid).path("error").isNull());
        for (String it : List.of("", "keep", "require \"none\";", "# ä\r\n")) {
            String wrong =
                    "blobId: "
                            + ada.upload(
                                            HttpRequest.BodyPublishers.ofString(
                                                    it, StandardCharsets.ISO_8859_1))
                                    .json()
                                    .path("blobId");
            assertEquals("invalidSieve", ada.update(TYPE, id, wrong));
            assertEquals(
                    "invalidSieve",
                    ada.call(TYPE + "/validate", wrong).at("/error/type").asString());
        }
    }

    @Test
    void reachesTheLimitsOfTheSession() {
        JsonNode session = ada.session();
        String largest = " ".repeat(session.findValue("maxSizeScript").asInt());
        assertEquals("tooLarge", ada.tryCreate(TYPE, blob(largest + " ")));
        String id = ada.create(TYPE, blob(largest));
        String small = blob("keep;");
        for (int i = 1; i < session.findValue("maxNumberScripts").asInt(); i++) {
            ada.create(TYPE, small);
        }
        assertEquals("overQuota", ada.tryCreate(TYPE, small));
        assertEquals(
                "",
                ada.update(
                        TYPE,
                        id,
                        "name: '"
                                + "📨".repeat(session.findValue("maxSizeScriptName").asInt() / 4)
                                + "'"));
    }

    @Test
    void aForwardNeedsTheRightToWriteAndIsInTheHistory() {
        String forwarding = activating(blob(FORWARD));
        assertEquals(
                "accountReadOnly",
                ada.withAppPassword(root, "readOnly").error(TYPE + "/set", forwarding));
        assertEquals(List.of(), query(""));

        assertEquals("", JmapUser.refusal(set(forwarding)));
        eventually(
                () -> AccessHistoryTest.lines(ada).contains("forward_added eve@b.example by user"));
    }

    @Test
    void aGuestGetsNoScript() {
        String blob = set(activating(blob(FORWARD))).requiredAt("/created/a/blobId").asString();
        JmapUser bob = JmapUser.add(api, root).in(ada);
        ada.imap("SETACL INBOX " + bob.name() + " lrswia");
        bob.session();
        assertEquals("accountNotSupportedByMethod", bob.error(TYPE + "/get", ""));
        assertEquals(404, api.send(bob.download(blob)).status());
    }

    @Test
    void theScriptOfTheVacationResponseCannotBeChanged() {
        assertEquals("", ada.update("VacationResponse", "singleton", "isEnabled: true"));
        String id = query("filter: {name: 'ABSENCE'}").getFirst();
        assertEquals("forbidden", ada.update(TYPE, id, blob("keep;")));
        assertEquals("forbidden", ada.destroy(TYPE, id));
    }
}
