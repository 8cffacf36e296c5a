package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.model.LoginName;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.Eventually;
import io.culver.testkit.net.ReservedPort;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Somebody uses a stolen password, and the user then locks them out with everything ticked. */
public final class Intrusion {
    private static final Pattern BOX = Pattern.compile("name=\"ticked\" value=\"([^\"]*)\"");
    private final ServedApi api;
    private final JmapUser user;
    private final String token;

    private Intrusion(ServedApi api, String name) {
        this.api = api;
        token = api.logIn(name, ServedApi.PASSWORD);
        JsonNode session = new JmapUser(api, name, "").session();
        user =
                new JmapUser(
                        api, name, session.path("primaryAccounts").iterator().next().asString());
    }

    /** What the server needs. */
    public static String[] keys() {
        return new String[] {
            "http.enabled=true",
            "http.port=0",
            "http.trusted-proxies=127.0.0.1",
            "jmap.enabled=true",
            "jmap.port=0",
            "jmap.trusted-proxies=127.0.0.1",
            "limits.trusted-networks=127.0.0.1",
            "lmtp.relay=127.0.0.1:" + ReservedPort.next()
        };
    }

    /** The caller checks that nobody else reads the mail, and that new mail arrives. */
    public static void happens(
            CulverServer server, String name, String accomplice, RandomGenerator random) {
        var api = new ServedApi(server);
        try {
            new Intrusion(api, name).run(accomplice, random);
        } finally {
            api.closeClient();
        }
    }

    private void run(String accomplice, RandomGenerator random) {
        String password =
                TextForms.format(
                        api.run(
                                        RecordJson.readResult(
                                                AddAppPassword.class,
                                                "{\"account\":\"%s\",\"name\":\"stolen\"}"
                                                        .formatted(user.name())))
                                .password());
        var device = new JmapUser(api, user.name(), user.account(), password);
        assertEquals(200, api.send(device.request("/.well-known/jmap")).status());
        user.imap("SETACL INBOX " + accomplice + " lr");
        api.call(
                        token,
                        "mailbox sender",
                        "account",
                        user.name(),
                        "user",
                        accomplice,
                        "presentPassword",
                        ServedApi.PASSWORD)
                .ok();
        String identity = user.call("Identity/get", "ids: null").at("/list/0/id").asString();
        assertEquals(
                "",
                user.update(
                        "Identity",
                        identity,
                        (random.nextBoolean() ? "bcc" : "replyTo")
                                + ": [{email: 'thief@example.net'}]"));
        String text = random.nextBoolean() ? "discard;" : "redirect \"thief@example.net\";";
        String script =
                user.create(
                        "SieveScript",
                        "name: 's%s', blobId: '%s'"
                                .formatted(random.nextLong(), user.upload(text)));
        user.call("SieveScript/set", "onSuccessActivateScript: '%s'".formatted(script));

        lockOut();

        Eventually.eventually(() -> api.send(device.request("/.well-known/jmap")).status() == 401);
        assertEquals(401, api.call(token, "mailbox shares", "account", user.name()).status());
        assertFalse(user.call("Identity/get", "ids: null").toString().contains("thief"));
        assertEquals(
                List.of(),
                api.run(
                                new ListShares(
                                        new LoginName(user.name()),
                                        Optional.empty(),
                                        Optional.empty()))
                        .senders());
    }

    private void lockOut() {
        Browser browser = Browser.of(api, user.name());
        Object[] boxes =
                BOX.matcher(browser.get("/safety/lock-out/access").body())
                        .results()
                        .flatMap(it -> Stream.of("ticked", it.group(1).replace("&amp;", "&")))
                        .toArray();
        Browser.assertSays(browser.post("/safety/lock-out", boxes), "sessions have ended");
    }
}
