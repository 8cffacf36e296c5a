package io.culver.perf;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Starts Culver in the test's process, with the embedded store and IMAP without TLS. */
public final class TestServer {
    private TestServer() {}

    /** Starts a server, with {@code more} settings by their keys. */
    public static CulverServer start(Path data, Map<String, Object> more) throws IOException {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("culver.store", "embedded");
        settings.put("culver.data", data.toString());
        settings.put("culver.imap.port", 0);
        settings.put("culver.imap.insecure-plaintext-login", true);
        // Their readers are processes that take seconds to start.
        settings.put("culver.search.attachments", false);
        return CulverServer.start(Settings.of(settings));
    }

    /** Adds an account to the server that runs in this directory. */
    public static void addAccount(Path data, String login, String password) {
        try (AdministrationClient client = AdministrationClient.open(data)) {
            client.addAccount(new LoginName(login), Secret.of(password));
        }
    }
}
