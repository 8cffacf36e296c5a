package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Isolated("changes the certificates that the process trusts")
class JmapPushTest extends JmapFixture {
    private static final String TYPE = "PushSubscription";
    private final PushService service = new PushService();

    JmapPushTest() throws IOException, GeneralSecurityException {}

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.http.private-targets",
                "127.0.0.1,::1",
                "culver.jmap.push-contact",
                "mailto:operator@example.org");
    }

    @AfterAll
    void stopService() {
        service.close();
    }

    private String at(String path) {
        return "deviceClientId: 'd', url: '" + service.origin() + path + "', " + service.keys();
    }

    private String subscribe(JmapUser user, String properties) throws Exception {
        String id = user.create(TYPE, properties);
        JsonNode push = service.decrypt(service.pushes.take());
        assertEquals(
                List.of("PushVerification", id),
                List.of(push.path("@type").asString(), push.path("pushSubscriptionId").asString()));
        assertTrue(push.path("verificationCode").asString().length() >= 32);
        assertEquals(
                "", user.update(TYPE, id, "verificationCode: " + push.path("verificationCode")));
        return id;
    }

    @Test
    void theHistoryOfAccessHasEachSubscriptionWithOnlyItsHost() throws Exception {
        Instant soon =
                Clock.systemUTC()
                        .instant()
                        .plus(Duration.ofHours(1))
                        .truncatedTo(ChronoUnit.SECONDS);
        String id = subscribe(ada, at("/secret") + ", expires: '" + soon + "'");
        assertEquals("", ada.update(TYPE, id, "expires: '" + soon.plusSeconds(90) + "'"));
        assertEquals("", ada.destroy(TYPE, id));

        assertEquals(
                List.of(
                        "push_added localhost by user",
                        "push_renewed localhost by user",
                        "push_removed localhost by user"),
                AccessHistoryTest.lines(ada));
    }

    private static List<String> ids(JmapUser user) {
        return user.call(TYPE + "/get", "").findValuesAsString("id");
    }

    /**
     * Subscriptions get their pushes in the order of their creation. RFC 8620 §7.1, §7.2, §7.2.2,
     * §8.6, §8.7; RFC 8292 §2
     */
    @Test
    void pushesEncryptedAndSignedToVerifiedAddressesOnly() throws Exception {
        String unverified = ada.create(TYPE, at("/unverified"));
        service.pushes.take();
        assertEquals(
                "invalidProperties verificationCode",
                ada.update(TYPE, unverified, "verificationCode: 'guess'"));
        assertEquals(
                "",
                ada.update(
                        TYPE, subscribe(ada, at("/expired")), "expires: '2020-01-01T00:00:00Z'"));
        subscribe(ada, at("/mail") + ", types: ['EmailDelivery']");
        ada.imap("CREATE a");
        ada.append("INBOX", "A: b\n\n");
        PushService.Push push = service.pushes.take();
        assertEquals("/mail", push.path());
        assertEquals(
                json(
                        "{'@type': 'StateChange', changed: {"
                                + ada.account()
                                + ": {EmailDelivery: '"
                                + ada.state()
                                + "'}}}"),
                service.decrypt(push));
        assertEquals(
                List.of("application/json", "aes128gcm", "604800"),
                Stream.of("Content-Type", "Content-Encoding", "TTL")
                        .map(push.headers()::getFirst)
                        .toList());
        String key = ada.session().findValue("applicationServerKey").asString();
        SignedJWT token =
                SignedJWT.parse(
                        String.valueOf(push.headers().getFirst("Authorization"))
                                .replaceFirst("^vapid t=(.*), k=" + key + "$", "$1"));
        assertTrue(
                token.verify(
                        new ECDSAVerifier(
                                (ECPublicKey) service.key(Base64.getUrlDecoder().decode(key)))));
        assertEquals(service.origin(), token.getPayload().toJSONObject().get("aud"));
        assertEquals("mailto:operator@example.org", token.getJWTClaimsSet().getSubject());
    }

    /** RFC 8620 §7.2 */
    @Test
    void pausesAfter429AndEndsAt410() throws Exception {
        subscribe(ada, at("/"));
        service.statuses.addAll(List.of(429, 410));
        ada.imap("CREATE a");
        PushService.Push refused = service.pushes.take();
        ada.imap("CREATE b");
        assertTrue(
                service.pushes.take().nanos() - refused.nanos() > Duration.ofSeconds(4).toNanos());
        eventually(() -> ids(ada).isEmpty());
    }

    /** RFC 8620 §7.2, §7.2.1 */
    @Test
    void aSubscriptionBelongsToItsCredentialAndEndsWithIt() throws Exception {
        JmapUser phone = ada.withAppPassword(root, "readOnly");
        String ofPhone = subscribe(phone, at("/phone"));
        String own = subscribe(ada, at("/own") + ", expires: '2999-01-01T00:00:00Z'");
        assertEquals(List.of(own), ids(ada));
        assertEquals("notFound", ada.destroy(TYPE, ofPhone));
        assertEquals("forbidden", ada.error(TYPE + "/get", "properties: ['url']"));
        assertEquals("invalidProperties url", ada.update(TYPE, own, "url: 'https://localhost/'"));
        JsonNode shown = ada.call(TYPE + "/get", "").at("/list/0");
        assertFalse(shown.has("url") || shown.has("keys"));
        assertEquals(
                7,
                Duration.between(
                                Instant.now().minusSeconds(3_600),
                                Instant.parse(shown.path("expires").asString()))
                        .toDays());
        api.call(root, "account app-password revoke", "account", ada.name(), "name", "readOnly")
                .ok();
        ada.imap("CREATE a");
        assertEquals("/own", service.pushes.take().path());
        api.call(root, "account password", "account", ada.name(), "hash", "{PLAIN}another").ok();
        assertEquals(List.of(), ids(new JmapUser(api, ada.name(), ada.account(), "another")));
    }

    /** RFC 8620 §7.2, §8.6 */
    @Test
    void refusesPrivateAddressesWrongKeysAndFloods() throws InterruptedException {
        for (String it : List.of("https://127.0.0.2", "http://localhost", "https://a@localhost")) {
            assertEquals(
                    "invalidProperties url",
                    ada.tryCreate(TYPE, at("/").replace("https://localhost", it)));
        }
        assertEquals(
                "invalidProperties keys",
                ada.tryCreate(
                        TYPE, at("/").replaceFirst("(p256dh: '..).{20}", "$1" + "A".repeat(20))));
        assertEquals(
                "invalidProperties verificationCode",
                ada.tryCreate(TYPE, at("/") + ", verificationCode: 'a'"));
        for (int i = 0; i < 20; i++) {
            if (i == 16) {
                assertEquals("overQuota", ada.tryCreate(TYPE, at("/")));
                ids(ada).forEach(it -> assertEquals("", ada.destroy(TYPE, it)));
            }
            ada.create(TYPE, at("/"));
            service.pushes.take();
        }
        assertEquals("rateLimit", ada.tryCreate(TYPE, at("/")));
    }

    private void assertPushed(JmapUser user, String... types) throws Exception {
        String states =
                Stream.of(types)
                        .map(it ->
                                it
                                        + ": "
                                        + user.call(it.replace("Delivery", "") + "/get", "")
                                                .path("state"))
                        .collect(Collectors.joining(","));
        assertEquals(
                json("{" + user.account() + ": {" + states + "}}"),
                service.decrypt(service.pushes.take()).path("changed"));
    }

    /** RFC 8621 §1.5; RFC 9425 §6 */
    @Test
    void pushesIdentitiesTheVacationResponseAndQuotas() throws Exception {
        subscribe(ada, at("/") + ", types: ['Identity', 'VacationResponse', 'Quota']");
        ada.append("INBOX", "A: b\n\n");
        ada.create("Identity", "name: 'Ä', email: '" + ada.name() + "'");
        assertPushed(ada, "Identity");
        ada.imap("SETMETADATA \"\" (/private/vendor/culver/identity/i000000000000 \"{\")");
        assertPushed(ada, "Identity");
        String wrongTypes = "{\"email\":{},\"bcc\":[{\"email\":[]}]}";
        ada.imap(
                "SETMETADATA \"\" (/private/vendor/culver/identity/i000000000000 {%s+}\r\n%s)"
                        .formatted(wrongTypes.length(), wrongTypes));
        assertPushed(ada, "Identity");
        api.call(root, "absence set", "account", ada.name(), "state", "on", "text", "Away").ok();
        assertPushed(ada, "VacationResponse");
        api.call(root, "account quota", "account", ada.name(), "messages", "5").ok();
        assertPushed(ada, "Quota");
        ada.append("INBOX", "A: b\n\n");
        assertPushed(ada, "Quota");
    }

    /** RFC 8030 §5.4, §7.2 */
    @Test
    void aPushFitsItsServiceAndReplacesNoneOfOtherTypes() throws Exception {
        IntStream.range(0, 100)
                .forEach(it ->
                        api.call(
                                        root,
                                        "account alias",
                                        "account",
                                        ada.name(),
                                        "alias",
                                        it + ada.name())
                                .ok());
        String identity = "email: '" + ada.name() + "'";
        IntStream.range(0, 29).forEach(_ -> ada.create("Identity", identity));
        subscribe(ada, at("/"));
        ada.create("Identity", identity);
        PushService.Push first = service.pushes.take();
        assertEquals(
                ada.call("Identity/get", "").path("state"),
                service.decrypt(first).findValue("Identity"));
        assertTrue(first.body().size() < 4_096 - 300, "the other types need room");
        ada.imap("CREATE a");
        assertNotEquals(first.headers().get("Topic"), service.pushes.take().headers().get("Topic"));
    }

    /** RFC 8620 §7.2 */
    @Test
    void aSubscriptionExpiresWithItsCredential() throws Exception {
        String end =
                Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS).toString();
        var phone =
                new JmapUser(
                        api,
                        ada.name(),
                        ada.account(),
                        api.call(
                                        root,
                                        "account app-password add",
                                        "account",
                                        ada.name(),
                                        "name",
                                        "a",
                                        "expires",
                                        end)
                                .ok()
                                .path("password")
                                .asString());
        subscribe(phone, at("/"));
        assertEquals(end, phone.call(TYPE + "/get", "").at("/list/0/expires").asString());
    }

    /** RFC 8621 §1.5 */
    @Test
    void pushesTheIdentitiesOfNewNames() throws Exception {
        subscribe(ada, at("/"));
        for (boolean removes : List.of(false, true)) {
            api.call(
                            root,
                            "account alias",
                            "account",
                            ada.name(),
                            "alias",
                            "a" + ada.name(),
                            "remove",
                            removes)
                    .ok();
            assertPushed(ada, "Identity");
        }
        api.call(root, "account rename", "account", ada.name(), "newName", "b" + ada.name()).ok();
        assertPushed(new JmapUser(api, "b" + ada.name(), ada.account()), "Identity");
    }

    private void assertStreamed(JmapUser user, String type, String command, Object... arguments) {
        try (Stream<String> events =
                api.send(
                                user.request("/jmap/events?closeafter=state&types=" + type),
                                HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            api.call(root, command, arguments).ok();
            user.session(); // instead of five minutes
            String state = user.call(type + "/get", "").path("state").toString();
            assertTrue(events.anyMatch(it -> it.contains(state)));
        }
    }

    /** RFC 8621 §1.5; RFC 9425 §6 */
    @Test
    void theEventSourceHasNewNamesAndStandardQuotas() {
        assertStreamed(
                ada, "Identity", "account alias", "account", ada.name(), "alias", "a" + ada.name());
        api.call(root, "domain add", "domain", "quota.example").ok();
        api.call(root, "account rename", "account", ada.name(), "newName", "ada@quota.example")
                .ok();
        assertStreamed(
                new JmapUser(api, "ada@quota.example", ada.account()),
                "Quota",
                "domain set",
                "domain",
                "quota.example",
                "messages",
                "7");
    }

    /** Fetches the guest's session, and waits until the account pushes to guests. */
    private void enter(JmapUser guest) {
        guest.session();
        eventually(() ->
                ada.imapResponse("GETMETADATA (DEPTH infinity) \"\" /private/vendor/culver")
                        .contains("guest-push-until"));
    }

    /** RFC 8620 §7.1; RFC 8621 §1.5 */
    @Test
    void pushesWhatAGuestCanSeeWithTheirStates() throws Exception {
        JmapUser bob = JmapUser.add(api, root).in(ada);
        ada.imap(
                "CREATE a/b",
                "SETACL a/b " + bob.name() + " lr",
                "SETACL INBOX somebody lr",
                "SETACL Sent " + bob.name() + " l");
        subscribe(bob, at("/"));
        enter(bob);
        ada.append("INBOX", "A: b\n\n");
        ada.append("Sent", "A: b\n\n");
        ada.imap("RENAME Sent Out");
        assertPushed(bob, "Mailbox");
        ada.imap("SELECT INBOX", "MOVE 1 a/b");
        assertPushed(bob, "Mailbox", "Thread", "Email", "EmailDelivery");
        ada.imap("RENAME a c");
        assertPushed(bob, "Mailbox", "Thread", "Email");

        bob.imap("SUBSCRIBE \"Other Users/" + ada.name() + "/c/b\"");
        ObjectNode both = service.decrypt(service.pushes.take()).withObjectProperty("changed");
        both.setAll(service.decrypt(service.pushes.take()).withObjectProperty("changed"));
        assertEquals(
                json("{Mailbox: " + bob.call("Mailbox/get", "").path("state") + "}"),
                both.path(ada.account()));
    }

    /** RFC 8620 §7.1; RFC 8030 §5.4 */
    @Test
    void pushesAGroupsMailboxWhileTheGuestIsAMember() throws Exception {
        JmapUser bob = JmapUser.add(api, root);
        subscribe(bob, at("/") + ", types: ['EmailDelivery']");
        api.call(root, "group add", "group", "team", "user", bob.name()).ok();
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        ada.name(),
                        "mailbox",
                        "INBOX",
                        "with",
                        "$team",
                        "rights",
                        "lr")
                .ok();
        enter(bob);
        service.statuses.addAll(List.of(429, 429));
        ada.append("INBOX", "A: b\n\n");
        PushService.Push shared = service.pushes.take();
        assertEquals(
                bob.in(ada).state(), service.decrypt(shared).findValue("EmailDelivery").asString());

        api.call(root, "group remove", "group", "team", "user", bob.name()).ok();
        ada.append("INBOX", "A: b\n\n");
        bob.append("INBOX", "A: b\n\n");
        assertPushed(bob, "EmailDelivery");
        assertPushed(
                bob, "EmailDelivery"); // the retry for the shared account was due before this one
    }

    @Test
    void neitherShowsNorPushesAPausedShare() throws Exception {
        JmapUser bob = JmapUser.add(api, root);
        JmapUser writer = JmapUser.add(api, root);
        ada.imap("SETACL INBOX " + bob.name() + " lr", "SETACL Sent " + bob.name() + " lr");
        subscribe(bob, at("/") + ", types: ['EmailDelivery']");
        enter(bob);
        api.call(root, "account disable", "account", ada.name()).ok();
        share("INBOX", writer, "lri");
        share("Sent", writer, "lri");
        share("Sent", bob, "lr");
        assertEquals(
                List.of("Sent"), bob.in(ada).call("Mailbox/get", "").findValuesAsString("name"));

        writer.append("\"Other Users/" + ada.name() + "/INBOX\"", "A: b\n\n");
        bob.append("INBOX", "A: b\n\n");
        assertPushed(bob, "EmailDelivery");
        writer.append("\"Other Users/" + ada.name() + "/Sent\"", "A: b\n\n");
        assertPushed(bob.in(ada), "EmailDelivery");
    }

    private void share(String mailbox, JmapUser with, String rights) {
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        ada.name(),
                        "mailbox",
                        mailbox,
                        "with",
                        with.name(),
                        "rights",
                        rights)
                .ok();
    }

    @Test
    void repeatsARefusedVerification() throws Exception {
        service.statuses.add(507);
        String id = ada.create(TYPE, at("/"));
        service.pushes.take();
        JsonNode code = service.decrypt(service.pushes.take()).required("verificationCode");
        assertEquals("", ada.update(TYPE, id, "verificationCode: " + code));
    }

    @Test
    void pushesAndStreamsTheStateOfScripts() throws Exception {
        subscribe(ada, at("/") + ", types: ['SieveScript']");
        assertStreamed(
                ada,
                "SieveScript",
                "absence set",
                "account",
                ada.name(),
                "state",
                "on",
                "text",
                "Away");
        assertPushed(ada, "SieveScript");
    }
}
