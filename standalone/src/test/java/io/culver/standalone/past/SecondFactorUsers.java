package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.model.Octets;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Instant;

/**
 * Two users whose passwords are not enough.
 *
 * @param seed of the one-time codes of the first
 * @param appPassword of the second
 */
record SecondFactorUsers(Octets seed, String appPassword) {
    static final int COUNT = 2;

    private static final String WITH_CODES = "carol";
    private static final String WITH_APP = "dave";
    private static final String PASSWORD = "correct horse 17";

    static SecondFactorUsers add(PastSite site, EarlierVersion version)
            throws IOException, InterruptedException {
        site.run(version, "account", "add", WITH_CODES, "--password=" + PASSWORD);
        site.run(version, "account", "add", WITH_APP, "--password=" + PASSWORD);
        String uri = site.run(version, "account", "second-factor", WITH_CODES, "on", "--codes");
        String app = site.run(version, "account", "app-password", "add", WITH_APP, "phone");
        site.run(version, "account", "second-factor", WITH_APP, "on");
        return new SecondFactorUsers(
                OneTimeCode.parseSeed(uri.replaceAll("(?s).*secret=(\\w+).*", "$1")),
                app.lines().findFirst().orElseThrow());
    }

    void assertLogInAt(PastSite site) {
        assertTrue(logsIn(site, WITH_CODES, PASSWORD + OneTimeCode.at(seed, Instant.now())));
        assertTrue(logsIn(site, WITH_APP, appPassword));
        assertFalse(logsIn(site, WITH_CODES, PASSWORD));
        assertFalse(logsIn(site, WITH_APP, PASSWORD));
    }

    private static boolean logsIn(PastSite site, String name, String password) {
        try (ImapClient client = ImapClient.connect(site.imap)) {
            client.read();
            return client.login(name, password).isOk();
        }
    }
}
