package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Sessions that are open when the access ends. */
final class SessionWays {
    private SessionWays() {}

    static Probe imap(Holder it) {
        return reading(it.world.imap(it.name, Holder.PASSWORD));
    }

    static Probe byAppPassword(Holder it) {
        return reading(it.world.imap(it.name, it.appPassword));
    }

    static Probe byToken(Holder it) throws Exception {
        ImapClient client = it.world.keep(it.world.imap());
        assertTrue(LoginWays.byToken(client, it.name, it.accessToken()));
        return reading(client);
    }

    /** In the colleague's account. */
    static Probe asMasterUser(Holder it) {
        it.world.run("account acts-for-others", "account", it.name, "setting", "on");
        ImapClient client = it.world.keep(it.world.imap());
        client.command(
                        "AUTHENTICATE PLAIN "
                                + LoginWays.encode(
                                        it.colleague + "\0" + it.name + "\0" + Holder.PASSWORD))
                .orThrow();
        return reading(client);
    }

    private static Probe reading(ImapClient client) {
        return Probe.ofConnection(() -> client.command("STATUS INBOX (MESSAGES)").isOk());
    }

    static Probe pop3(Holder it) throws IOException {
        Pop3Client client =
                it.world
                        .keep(
                                Pop3Client.connect(
                                        it.world.api.server.pop3().orElseThrow().address()))
                        .logIn(it.name, Holder.PASSWORD);
        return Probe.ofConnection(() -> client.command("STAT").startsWith("+OK"));
    }

    static Probe manageSieve(Holder it) throws IOException {
        InetSocketAddress server = it.world.api.server.scripts().orElseThrow();
        Socket socket = it.world.keep(new Socket(server.getAddress(), server.getPort()));
        var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        assertTrue(endsWithOk(lines));
        socket.getOutputStream()
                .write(
                        "AUTHENTICATE \"PLAIN\" \"%s\"\r\n"
                                .formatted(
                                        LoginWays.encode("\0" + it.name + "\0" + Holder.PASSWORD))
                                .getBytes(UTF_8));
        assertTrue(endsWithOk(lines));
        return Probe.ofConnection(() -> {
            socket.getOutputStream().write("LISTSCRIPTS\r\n".getBytes(UTF_8));
            return endsWithOk(lines);
        });
    }

    private static boolean endsWithOk(BufferedReader response) {
        return response.lines()
                .filter(line -> line.matches("(OK|NO|BYE).*"))
                .findFirst()
                .orElse("")
                .startsWith("OK");
    }

    /** Its front end keeps the login between requests. */
    static Probe jmap(Holder it) {
        return Probe.settling(() ->
                it.world.api.send(it.jmap(Holder.PASSWORD).request("/.well-known/jmap")).status()
                        == 200);
    }

    /** What Postfix asks for each message of a client that has logged in. */
    static Probe smtp(Holder it) throws IOException {
        assertTrue(LoginWays.logsInAtMta(it));
        return Probe.once(() -> it.world.lookUp("blocked", it.name).startsWith("NOTFOUND"));
    }
}
