package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.sieve.DeleteGlobalScript;
import io.culver.node.admin.sieve.PutGlobalScript;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limit on the addresses to which filters send. */
@Tag("slow")
class SendingLimitTest extends FilteredMailRig {
    private static final String BY_SUBJECT =
            """
            require ["variables", "vacation", "enotify", "fileinto", "reject"];
            if header :matches "Subject" "spread *" {
              redirect "a${1}@example.net"; redirect "b${1}@example.net";
              redirect "c${1}@example.net"; redirect "d${1}@example.net";
            } elsif header :matches "Subject" "hide *" {
              redirect "${1}@example.net"; fileinto "Trash";
            } elsif header :matches "Subject" "notify *" {
              notify "mailto:home@example.net,${1}@example.net"; discard;
            } elsif header :is "Subject" "reject" {
              reject "Schönen Dank";
            } elsif header :is "Subject" "home" {
              redirect "home@example.net";
            } else {
              vacation "Away";
            }
            """;

    private double hits() {
        return server.meters()
                .get("culver_limit_hits_total")
                .tag("limit", "filter-addresses")
                .counter()
                .count();
    }

    private long sentTo(String address) {
        return sent().stream().filter(it -> it.rcpt().contains("<" + address + ">")).count();
    }

    private void spread() throws IOException {
        for (int i = 0; i < LIMIT / 4; i++) {
            deliver("Subject: spread " + i);
        }
    }

    @Test
    void beyondTheLimitTheMessageStaysInInbox() throws IOException {
        activate(OWN, BY_SUBJECT);
        double before = hits();
        spread();
        assertEquals(LIMIT, sent().size());
        assertEquals(Map.of(), counts());
        assertEquals(before, hits());

        deliver("Subject: spread more");
        assertEquals(Map.of("INBOX", 2L), counts(), "with a notice");
        deliver("Subject: hide e");
        assertEquals(Map.of("INBOX", 3L, "Trash", 1L), counts());
        assertEquals(LIMIT, sent().size());
        assertEquals(before + 5, hits());

        deliver("Subject: notify f");
        eventually(() -> sentTo("home@example.net") == 1);
        assertEquals(Map.of("INBOX", 4L, "Trash", 1L), counts());
        deliver("Subject: spread 0");
        deliver("Subject: home");
        assertEquals(LIMIT + 1 + 4 + 1, sent().size(), "known and written addresses get mail");
    }

    @Test
    void strangersUseUpOnlyTheReplies() throws IOException {
        activate(OWN, BY_SUBJECT);
        for (int i = 0; i <= LIMIT; i++) {
            deliver("stranger" + i + "@example.com", "Subject: hello");
        }
        deliver("another@example.com", "Subject: reject");
        deliver("Subject: home");
        deliver("Subject: hide e");

        eventually(() -> sent().size() == LIMIT + 2);
        assertEquals(
                0, sentTo("stranger" + LIMIT + "@example.com") + sentTo("another@example.com"));
        assertEquals(2, sentTo("home@example.net") + sentTo("e@example.net"));
        assertEquals(Map.of("INBOX", LIMIT + 3L, "Trash", 1L), counts());
    }

    @Test
    void forwardingEverythingNeverReachesIt() throws IOException {
        activate(
                OWN,
                "redirect \"a@example.net\"; redirect \"b@example.net\"; redirect \"c@example.net\";");
        for (int i = 0; i < LIMIT / 3 + 1; i++) {
            deliver("Subject: " + i);
        }
        assertEquals(LIMIT + 1, sent().size());
        assertEquals(Map.of(), counts());
    }

    @Test
    void globalScriptsAreNotCounted() throws IOException {
        operator.run(new PutGlobalScript(GlobalScripts.Place.BEFORE, new ScriptText(BY_SUBJECT)));
        try {
            spread();
            deliver("Subject: spread more");
        } finally {
            operator.run(new DeleteGlobalScript(GlobalScripts.Place.BEFORE));
        }
        assertEquals(LIMIT + 4, sent().size());
    }
}
