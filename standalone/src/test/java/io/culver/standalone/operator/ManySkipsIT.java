package io.culver.standalone.operator;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.standalone.past.PastSite;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An account skips its numbers as often as with a daily outage for ten years, and keeps all its
 * past.
 */
@Proof
@Timeout(1800)
class ManySkipsIT {
    private static final String ADA = "ada@example.org";
    private static final int SKIPS = Integer.getInteger("skips", 3650);
    private static final Duration STOP = HeartbeatLimits.GAP.multipliedBy(2);
    private static final String KEEP = "mailbox.retention=36500d";

    @TempDir private Path folder;
    private final Desk.AheadClock clock = new Desk.AheadClock();

    @Test
    void undoRescueAndTheLastReleaseStillWork() throws Exception {
        clock.advance(STOP.multipliedBy(-SKIPS - 10)); // so that it ends before the present
        String port = "site.port=" + ReservedPort.next();
        var past = new PastSite(folder, "south");
        try (CulverProcess first = past.start(EarlierVersion.last())) {
            first.stop(); // it would refuse a store that this version has created
        }
        try (var south =
                new Site(past.data, clock, KEEP, port, "objects.bucket=", "objects.endpoint=")) {
            south.must("account add " + ADA + " --password=PASSWORD");
            deliver(south, "deleted");
            try (ImapClient client = south.logIn(ADA)) {
                command(client, "SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
            }
            skipOften(south);
            deliver(south, "kept");

            south.must("message undelete " + ADA + " --into=INBOX");
            assertEquals(List.of("deleted", "kept"), words(south.logIn(ADA)));
            south.must("account verify " + ADA);
            south.snapshot(folder.resolve("snapshot"));
            rescue(south, port);
            south.restore(folder.resolve("snapshot"));
        }
        useTheLastRelease(past);
    }

    private void skipOften(Site site) {
        for (int i = 0; i < SKIPS; i++) {
            clock.advance(STOP);
            site.server()
                    .node()
                    .orElseThrow()
                    .core()
                    .mail()
                    .owners()
                    .owner(site.idOf(ADA).orElseThrow())
                    .newEmailIds(1);
        }
        try (ImapClient client = site.logIn(ADA)) {
            command(client, "SUBSCRIBE Elsewhere"); // their archives do not fill the history
        }
        AccountState state =
                site.server()
                        .node()
                        .orElseThrow()
                        .core()
                        .mail()
                        .owners()
                        .owner(site.idOf(ADA).orElseThrow())
                        .current();
        assertEquals(SKIPS, state.lives().later().size());
        assertTrue(
                state.nextUid(state.requireMailbox(MailboxName.INBOX)).value()
                        < Integer.MAX_VALUE / 2);
    }

    private void rescue(Site south, String port) throws IOException {
        try (var north = new Site(folder.resolve("north"), clock, KEEP)) {
            north.must(south.invite());
            awaitAllLives(south, north);
            south.awaitStandby();
            south.restart(KEEP, "site.port=", "objects.bucket=", "objects.endpoint=");
            clock.advance(STOP);
            deliver(south, "lost");
            north.must("site promote --force");
            south.restart(KEEP, port, "objects.bucket=", "objects.endpoint=");
            north.must("site rescue");
            assertEquals(List.of("deleted", "kept", "lost"), words(north.logIn(ADA)));
        }
    }

    /** A standby writes a checkpoint for each life, so this waits for one step at a time. */
    private static void awaitAllLives(Site primary, Site standby) {
        AccountId ada = primary.idOf(ADA).orElseThrow();
        while (lastChange(standby, ada) < lastChange(primary, ada)) {
            long before = lastChange(standby, ada);
            eventually(
                    () -> lastChange(standby, ada) > before || before >= lastChange(primary, ada));
        }
    }

    private static long lastChange(Site site, AccountId account) {
        Store store = site.server().node().orElseThrow().core().mail().store();
        return store.accountLog().head(account).map(it -> it.seq().value()).orElse(0L);
    }

    private static void useTheLastRelease(PastSite site) throws Exception {
        EarlierVersion last = EarlierVersion.last();
        try (CulverProcess process = site.start(last)) {
            try (ImapClient client = logIn(site)) {
                client.append("INBOX", Site.message("old")).orThrow();
                command(client, "SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
            }
            site.run(last, "message", "undelete", ADA, "--into=INBOX");
            site.run(last, "account", "verify", ADA);
            assertEquals(List.of("deleted", "kept", "old"), words(logIn(site)));
            process.stop();
        }
        try (CulverProcess _ = site.start();
                ImapClient client = logIn(site)) {
            client.append("INBOX", Site.message("new")).orThrow();
            site.run("account", "verify", ADA);
            assertEquals(List.of("deleted", "kept", "new", "old"), words(logIn(site)));
        }
    }

    private static ImapClient logIn(PastSite site) {
        ImapClient client = ImapClient.connect(site.imap);
        client.read();
        client.login(ADA, Site.PASSWORD).orThrow();
        return client;
    }

    private static void command(ImapClient client, String... commands) {
        List.of(commands).forEach(it -> client.command(it).orThrow());
    }

    private static void deliver(Site site, String word) throws IOException {
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            String reply = mta.deliver(ADA, Site.message(word));
            assertTrue(reply.startsWith("250"), reply);
        }
    }

    private static List<String> words(ImapClient session) {
        try (session) {
            command(session, "EXAMINE INBOX");
            return Inspection.words(session).values().stream().sorted().toList();
        }
    }
}
