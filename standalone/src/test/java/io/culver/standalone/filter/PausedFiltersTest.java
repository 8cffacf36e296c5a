package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.sieve.ConfirmAccount;
import io.culver.node.admin.sieve.DeleteGlobalScript;
import io.culver.node.admin.sieve.PutGlobalScript;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the filters of a disabled account send. */
@Tag("slow")
class PausedFiltersTest extends FilteredMailRig {
    private static final String FORWARDS = "redirect \"private@example.net\";";

    private void account(String verb, String... more) {
        var _ =
                command(
                        Stream.concat(Stream.of("account", verb, ada.value()), Stream.of(more))
                                .toArray(String[]::new));
    }

    private List<String> paused() {
        return operator.run(new ConfirmAccount(ada, Optional.empty(), true)).phrases();
    }

    private List<String> reached() {
        return sent().stream().map(it -> it.rcpt().replaceAll(".*<|>.*", "")).sorted().toList();
    }

    @Test
    void aDisabledAccountKeepsItsMailUntilItIsEnabled() throws IOException {
        activate(
                OWN,
                """
                require ["enotify", "vacation", "reject", "fileinto"];
                if header :is "Subject" "notify" { notify "mailto:pager@example.net"; discard; }
                elsif header :is "Subject" "reply" { vacation "Write to my new address"; discard; }
                elsif header :is "Subject" "reject" { reject "Write to my new address"; }
                elsif header :is "Subject" "file" { fileinto "Archive"; redirect "private@example.net"; }
                else { redirect "private@example.net"; }
                """);
        account("disable");
        for (String subject : List.of("notify", "reply", "reject", "file", "offer")) {
            deliver("Subject: " + subject);
        }
        assertEquals(Map.of("INBOX", 4L, "Archive", 1L), counts());
        assertEquals(
                List.of(
                        "forward to \"mailto:pager@example.net\"",
                        "forward to \"private@example.net\"",
                        "vacation reply",
                        "rejections"),
                paused());

        account("enable");
        deliver("Subject: offer");
        deliver("Subject: reply");
        eventually(() -> sent().size() >= 2);
        assertEquals(List.of("eve@example.com", "private@example.net"), reached());
    }

    @Test
    void aConfirmationHoldsUntilTheAccountIsEnabled() throws IOException {
        activate(OWN, FORWARDS);
        operator.refused(MailError.CANNOT, new ConfirmAccount(ada, Optional.empty(), false));
        account("disable");
        account("confirm", "--only=shares");
        assertTrue(
                command("account", "paused")
                        .contains(ada + " (disabled): forward to \"private@example.net\""));

        account("confirm");
        deliver("Subject: confirmed");
        assertEquals(1, sent().size());
        assertFalse(command("account", "paused").toString().contains(ada.value()));

        account("enable");
        account("disable");
        deliver("Subject: paused again");
        assertEquals(1, sent().size());
        assertEquals(Map.of("INBOX", 1L), counts());
    }

    @Test
    void whatAnAdministratorSetsStartsNothingElse() throws IOException {
        activate(OWN, FORWARDS);
        operator.run(forwarding("offer", "home@example.net", false));
        account("disable");

        operator.run(away("Ada has left"));
        operator.run(forwarding("offer", "boss@example.net", false));
        deliver("Subject: offer");

        eventually(() -> sent().size() >= 2);
        assertEquals(List.of("boss@example.net", "eve@example.com"), reached());
        assertEquals(Map.of("INBOX", 1L), counts());
        assertEquals(
                List.of("forward to \"home@example.net\"", "forward to \"private@example.net\""),
                paused());
    }

    @Test
    void aNewRuleKeepsTheConfirmedOnes() throws IOException {
        operator.run(forwarding("offer", "boss@example.net", false));
        account("disable");
        account("confirm");
        operator.run(flagging("urgent"));

        deliver("Subject: offer");
        assertEquals(List.of("boss@example.net"), reached());
    }

    @Test
    void anAdministratorsScriptSendsButNotOneThatItIncludes() throws IOException {
        activate(new ScriptName("old"), FORWARDS);
        account("disable");
        activate(OWN, "require \"include\"; redirect \"boss@example.net\"; include \"old\";");
        deliver("Subject: offer");
        assertEquals(List.of("boss@example.net"), reached());

        activate(
                OWN, "require \"variables\"; set \"to\" \"team\"; redirect \"${to}@example.net\";");
        deliver("Subject: offer");
        assertEquals(List.of("boss@example.net", "team@example.net"), reached());
    }

    @Test
    void sharedAccountsAndGlobalScriptsSend() throws IOException {
        activate(OWN, FORWARDS);
        account("disable");
        operator.run(
                new PutGlobalScript(
                        GlobalScripts.Place.BEFORE,
                        new ScriptText(
                                "require \"copy\"; redirect :copy \"archive@example.net\";")));
        try {
            deliver("Subject: global");
        } finally {
            operator.run(new DeleteGlobalScript(GlobalScripts.Place.BEFORE));
        }
        assertEquals(List.of("archive@example.net"), reached());

        account("shared", "on");
        deliver("Subject: shared");
        assertEquals(List.of("archive@example.net", "private@example.net"), reached());
        assertEquals(List.of(), paused());
    }
}
