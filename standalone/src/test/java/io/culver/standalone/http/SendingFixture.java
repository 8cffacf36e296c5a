package io.culver.standalone.http;

import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A server with a relay, and ways to send through it. */
abstract class SendingFixture extends JmapFixture {
    private final int port = ReservedPort.next();
    SmtpSink relay;

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.lmtp.relay",
                "127.0.0.1:" + port,
                "culver.lmtp.enabled",
                true,
                "culver.lmtp.port",
                0,
                "culver.lookup.enabled",
                true,
                "culver.lookup.port",
                0);
    }

    @BeforeEach
    void listen() throws IOException {
        relay = new SmtpSink(port, "SIZE 1000000", "SMTPUTF8");
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
    }

    String identity() {
        return ada.call("Identity/get", "").at("/list/0/id").asString();
    }

    /**
     * The properties of a submission. In the header, ADA stands for the user's address, and a tilde
     * for a line end.
     */
    String of(String header) {
        return "identityId: '"
                + identity()
                + "', emailId: '"
                + ada.append(
                        "Drafts",
                        header.replace("ADA", ada.name()).replace('~', '\n') + "\n\nText\n")
                + "'";
    }

    String send(String properties) {
        return ada.tryCreate("EmailSubmission", properties);
    }

    static String submission(JmapUser user, String from) {
        String email =
                user.create(
                        "Email",
                        user.into("Drafts")
                                + ", from: [{email: '"
                                + from
                                + "'}], to: [{email: 'b@x'}]");
        return "identityId: "
                + user.call("Identity/get", "").at("/list/0/id")
                + ", emailId: '"
                + email
                + "'";
    }

    static String sendAs(JmapUser user, String from) {
        return user.tryCreate("EmailSubmission", submission(user, from));
    }
}
