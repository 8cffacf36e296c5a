package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A user with whom an account shares a folder, and that account cannot be read. */
class DamagedColleagueTest {
    private final CulverHost host = new CulverHost(Optional.empty());
    private ImapClient guest;

    private ImapClient newUser() {
        host.newAccount();
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        return client;
    }

    @BeforeEach
    void shareAndDamage() {
        host.node().damaged().ignoreCheckpoints();
        guest = newUser();
        String guestLogin = host.login();
        try (ImapClient owner = newUser()) {
            owner.command("SETACL INBOX " + guestLogin + " lr").orThrow();
            for (int i = 0; i < 40; i++) {
                owner.command("CREATE folder" + i).orThrow();
            }
        }
        assertEquals(4, guest.command("LIST \"\" *").orThrow().untagged().size());
        host.node().damaged().damageEntry(40); // the guest's log is shorter
        host.node().restart();
    }

    @AfterEach
    void stop() {
        guest.close();
        host.close();
    }

    @Test
    void commandsThatDoNotNameItSucceed() {
        for (String command :
                List.of(
                        "LIST \"\" INBOX",
                        "LIST \"\" INBOX* RETURN (METADATA (/private/comment))",
                        "LSUB \"\" Sent/%",
                        "XLIST \"\" INBOX",
                        "ESEARCH IN (personal) ALL",
                        "ESEARCH IN (subtree INBOX) ALL")) {
            assertTrue(guest.command(command).isOk(), command);
        }
    }

    /** Programs delete the folders that a list lacks. */
    @Test
    void aListThatNeedsItIsRefusedAndNotShorter() {
        Response listed = guest.command("LIST \"\" *");
        assertTrue(listed.status().startsWith("NO [UNAVAILABLE]"), listed::status);
        assertEquals(List.of(), listed.untagged());
    }
}
