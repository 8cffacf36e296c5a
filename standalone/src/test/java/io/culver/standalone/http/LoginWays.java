package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.proto.LoginCodec;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.standalone.server.AuthClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ScramClient;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** New logins, by the name and the credential that a client has saved. */
final class LoginWays {
    private LoginWays() {}

    static Probe password(Holder it) {
        return logIn(it, client -> client.login(it.name, Holder.PASSWORD).isOk());
    }

    static Probe appPassword(Holder it) {
        return logIn(it, client -> client.login(it.name, it.appPassword).isOk());
    }

    static Probe accessToken(Holder it) throws Exception {
        String token = it.accessToken();
        return logIn(it, client -> byToken(client, it.name, token));
    }

    /** A refusal is a challenge with the reason. */
    static boolean byToken(ImapClient client, String user, String token) {
        client.sendLine(
                "t AUTHENTICATE XOAUTH2 "
                        + encode("user=" + user + "\1auth=Bearer " + token + "\1\1"));
        return nextReply(client).startsWith("t OK");
    }

    static Probe scram(Holder it) {
        return logIn(
                it,
                client -> {
                    var scram = new ScramClient(it.name, Holder.PASSWORD, "nonce");
                    client.sendLine("t AUTHENTICATE SCRAM-SHA-256 " + encode(scram.firstMessage()));
                    client.sendLine(encode(scram.finalMessage(decode(nextReply(client)))));
                    String last = nextReply(client);
                    return last.startsWith("+ ") && scram.accepts(decode(last));
                });
    }

    static Probe atMta(Holder it) {
        return Probe.once(() -> logsInAtMta(it));
    }

    static boolean logsInAtMta(Holder it) throws IOException {
        try (var mta = new AuthClient(it.world.api.server.auth().orElseThrow(), 2)) {
            return mta.ask(AuthClient.plain(1, "192.0.2.1", it.name, Holder.PASSWORD))
                    .startsWith("OK");
        }
    }

    /** With the present name and password, which an intruder may learn again. */
    static Probe recoveryCode(Holder it) {
        it.addSecondFactor();
        return Probe.once(() -> it.browser().isLoggedIn());
    }

    /**
     * By the call that a front end makes after the handshake: with a certificate of its own, the
     * server would encrypt all its ports.
     */
    static Probe certificate(Holder it) throws IOException {
        var client = new LoginClient(InetAddress.getLoopbackAddress(), "EXTERNAL", "TLSv1.3", "");
        var login =
                new LoginRequest(
                        Credential.certificate(List.of(it.world.authority.certify(it.name))),
                        Optional.empty(),
                        client);
        var directory =
                DirectoryGrpc.newBlockingStub(
                        it.world.api.server.administration().orElseThrow().channel());
        return Probe.once(() -> {
            try {
                return directory.logIn(LoginCodec.encode(login)).hasAccepted();
            } catch (StatusRuntimeException refusal) {
                assertEquals(
                        io.grpc.Status.Code.UNAUTHENTICATED,
                        refusal.getStatus().getCode(),
                        refusal::toString);
                return false;
            }
        });
    }

    private static Probe logIn(Holder it, Predicate<ImapClient> login) {
        return Probe.once(() -> {
            try (ImapClient client = it.world.imap()) {
                return login.test(client);
            }
        });
    }

    private static String nextReply(ImapClient client) {
        String line = client.read().text().strip();
        return line.startsWith("* ") ? nextReply(client) : line;
    }

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String challenge) {
        return new String(Base64.getDecoder().decode(challenge.substring(2)), UTF_8);
    }
}
