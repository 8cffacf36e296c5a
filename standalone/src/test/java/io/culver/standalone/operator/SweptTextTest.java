package io.culver.standalone.operator;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.standalone.console.LateClock;
import io.culver.standalone.erasure.Traces;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search indexes of both sites lose the text of swept mail, though nobody uses the account. */
@Tag("slow")
class SweptTextTest {
    private static final String WORD = "greengages";

    @TempDir private Path folder;

    @Test
    void indexesLoseSweptTextAfterARestart() throws IOException {
        var clock = new LateClock();
        try (var primary = new Site(folder.resolve("primary"), clock);
                var standby = new Site(folder.resolve("standby"), clock)) {
            primary.must("account add ada --password=PASSWORD");
            AccountId account = primary.idOf("ada").orElseThrow();
            try (ImapClient client = primary.logIn("ada")) {
                client.append("INBOX", Site.message(WORD)).orThrow();
                client.append("INBOX", Site.message("damsons")).orThrow();
                standby.must(primary.invite());
                primary.awaitStandby();
                primary.must("search rebuild ada");
                standby.must("search rebuild ada");
                client.command("SELECT INBOX").orThrow();
                client.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
                client.command("EXPUNGE").orThrow();
            }
            primary.awaitStandby();
            for (Site site : List.of(standby, primary)) {
                assertEquals(List.of(), missingAfterRestart(site), "it can still be restored");
            }

            clock.lag(Duration.ofDays(-43));
            primary.awaitStandby();
            for (Site site : List.of(standby, primary)) {
                site.sweep(account);
                assertEquals(List.of(WORD), missingAfterRestart(site), site.toString());
            }
        }
    }

    private static List<String> missingAfterRestart(Site site) throws IOException {
        site.restart();
        eventually(() -> site.meters().get("search_purge_checks_total").counter().count() == 1);
        return new Traces().words(WORD, "damsons").inFiles(site.data().resolve("search")).missing();
    }
}
