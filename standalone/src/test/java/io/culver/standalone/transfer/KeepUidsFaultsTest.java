package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is wrong with a source is named, and the account is not opened by mistake. */
@Tag("slow")
class KeepUidsFaultsTest extends KeepUidsFixture {
    /** The account stays closed while the fault lasts, and becomes equal after it. */
    private void assertRecoversFrom(String named) {
        assertHas(named, follow(1));
        open(1);
        assertFollows();

        proxy.rewrite(UnaryOperator.identity());
        follow(0);
        assertOpensAs(there);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void uidsThatDescendOrRepeat(int uid) {
        proxy.rewrite(it -> it.replaceFirst("UID 5\\b", "UID " + uid));
        assertRecoversFrom("its UIDs do not ascend: " + uid + " follows 4");
    }

    @Test
    void aUidValidityThatChangesDuringTheCopy() {
        var hasBegun = new AtomicBoolean();
        proxy.rewrite(it -> {
            if (it.startsWith("Subject: ")) {
                hasBegun.set(true);
            }
            return hasBegun.get() ? it.replaceFirst("UIDVALIDITY \\d+", "UIDVALIDITY 7") : it;
        });
        assertHas("INBOX: it was deleted or got a new UIDVALIDITY during the copy", follow(1));
        open(1);

        proxy.rewrite(UnaryOperator.identity());
        follow(0);
        assertOpensAs(there);
    }

    /** Size and date are the same. */
    @Test
    void anotherMessageUnderAKnownUid() {
        follow(0);
        append(there, "INBOX", "new");
        proxy.rewrite(it -> it.replace("text of message 7", "text of massage 7"));
        assertRecoversFrom("INBOX: UID 7 is another message than in an earlier run");
    }

    @Test
    void aNameThatNoMailboxCanHave() {
        proxy.rewrite(it ->
                it.startsWith("* LIST") ? it.replaceFirst("\"?Drafts\"?\r", "Bad&AAE-name\r") : it);
        assertRecoversFrom("left out: Bad");
    }

    @Test
    void mailThatArrivesInTheMiddle() {
        var hasArrived = new AtomicBoolean();
        proxy.rewrite(it -> {
            if (it.startsWith("Subject: ") && !hasArrived.getAndSet(true)) {
                append(there, "INBOX", "late");
            }
            return it;
        });
        follow(0);

        assertHas("INBOX: 1 messages are not here", open(1));
        assertFollows();
        assertHas("imported 1 messages", follow(0));
        assertOpensAs(there);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "STORE 1 +FLAGS ($Late)",
                "CREATE Late",
                "DELETE Drafts",
                "SUBSCRIBE Late",
                "SETACL INBOX bob lr",
                "MOVE 1 Trash"
            })
    void anyChangeAfterTheLastRun(String command) {
        follow(0);
        there.command(command).orThrow();

        assertHas("differs: ", open(1));
        assertFollows();
        follow(0);
        assertOpensAs(there);
    }

    @Test
    void ofTwoRunsAtOnceOneStops() {
        var hasRun = new AtomicBoolean();
        proxy.rewrite(it -> {
            if (it.startsWith("Subject: ") && !hasRun.getAndSet(true)) {
                followFrom(address().getPort(), 0);
            }
            return it;
        });
        assertHas("changed meanwhile", follow(1));

        follow(0);
        assertOpensAs(there);
    }

    @Test
    void anAccountWhoseLoginFailsThereIsNotLeftOpen() {
        culver(0, "account", "disable", THERE);
        assertHas("NOT COMPLETE", follow(1));

        assertFollows();
        assertHas("here is not opened", culver(1, "account", "open", "--all"));
        assertHas("opened", culver(0, "account", "open", HERE, "--anyway"));
        Commands.logIn(server, HERE).close();
    }

    @Test
    void anAccountWithMailOfItsOwnStaysAsItIs() {
        try (ImapClient here = Commands.logIn(server, HERE)) {
            append(here, "INBOX", "mine");
            List<String> before = view(here);

            assertHas("has mail of its own", follow(1));
            assertEquals(before, view(here));
        }
    }

    @Test
    void anEmptyMessageIsOnlyNamed() {
        append(there, "Drafts", "void");
        int size = message("void").length;
        var isInside = new AtomicBoolean();
        proxy.rewrite(it -> {
            if (it.contains("{" + size + "}")) {
                isInside.set(true);
                return it.replace("{" + size + "}", "{0}");
            }
            if (isInside.get()) {
                isInside.set(!it.startsWith("The text of void"));
                return "";
            }
            return it.replace("RFC822.SIZE " + size, "RFC822.SIZE 0");
        });
        assertHas("Drafts, UID 1: is empty", follow(0));
        assertHas("opened", open(0));
    }

    @Test
    void theFullestFolderKeepsASpecialUse() {
        proxy.rewrite(it ->
                it.matches("(?s)\\* LIST .* \"?Work\"?\r\n")
                        ? it.replace("* LIST (", "* LIST (\\Trash ")
                        : it);
        assertHas("Trash: another folder has the special use", follow(0));
    }

    @Test
    void aFolderWithoutModSeqsIsListedInEachRun() {
        var refuses = new AtomicBoolean();
        proxy.rewrite(it -> {
            if (it.contains(" MODSEQ (")) {
                refuses.set(true);
                return "";
            }
            return !it.startsWith("*") && refuses.getAndSet(false)
                    ? it.replaceFirst(" OK .*", " BAD no modseqs")
                    : it.replaceAll("HIGHESTMODSEQ \\d+", "HIGHESTMODSEQ 1");
        });
        follow(0);
        there.command("STORE 1 +FLAGS ($Late)").orThrow();
        assertHas("1 have changed", open(1));
        follow(0);
        assertHas("opened", open(0));
    }

    @Test
    void aScriptThatRedirectsTooOftenIsNamed(@TempDir Path home) throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(THERE)).resolve(".dovecot.sieve"),
                IntStream.range(0, 5)
                        .mapToObj(it -> "redirect \"r" + it + "@example.com\";")
                        .collect(Collectors.joining()));
        assertHas("redirects a message to 5 addresses", follow(1, "--sieve-from=" + home + "/%n"));
    }

    @Test
    void aScriptThatIncludesAGlobalOneIsNamed(@TempDir Path home) throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(THERE)).resolve(".dovecot.sieve"),
                "require \"include\"; include :global \"company\"; include :global :optional \"spam\";");
        String printed = follow(1, "--sieve-from=" + home + "/%n");
        assertHas("it includes \"company\", which is a global script", printed);
        assertHas("it runs without the global script spam", printed);
    }

    @Test
    void anAccountThatWasRenamedIsOpenedWithAll() {
        follow(0);
        culver(0, "account", "rename", HERE, "elsewhere");
        assertHas("elsewhere opened", culver(0, "account", "open", "--all"));
        culver(0, "account", "rename", "elsewhere", HERE);
    }
}
