package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.net.LmtpClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses a change of each kind, rescues, and lets a shell run the file of commands. */
@Tag("slow")
class LostChangesTest {
    private static final String SCRIPT = "# it's $(exit) \\n 100% \u00fc\r\nkeep;\r\n";
    private static final String BEFORE =
"""
account add ada --password=PASSWORD
account add bob --password=PASSWORD
account add dee --password=PASSWORD
account alias ada old
account consent give ada
domain add full.example --max-accounts=1
mailbox create ada A/B
mailbox create ada Empty
mailbox sender bob ada
administrator add gone
administrator add renewed
receiver add gone
""";
    private static final String LOST =
"""
account add cy@full.example --password=PASSWORD
account alias --remove ada old
account alias bob old @example.net
account consent withdraw ada
account quota ada --messages=70 --storage=unlimited
account retention ada 60h
account expiry ada --junk=3d
account person ada Lovelace
mailbox sender bob ada --remove
mailbox sender ada bob
account demand password ada on
account names bob --separator=. --prefix=INBOX.
account shared bob on
account acts-for-others bob on
account app-password add ada phone --read-only --network=192.0.2.0/24
account delete dee
group add team ada
mailbox rename ada A it's;$(exit)
mailbox delete ada Empty
mailbox create ada New
mailbox use ada New --as=flagged
mailbox seen ada New --as=own
mailbox share ada New INBOX --with=bob --rights=lrs
mailbox share ada New --with=-$team --rights=s
account rename bob robert --keep
sieve put ada main FOLDER/script
sieve activate ada main
sieve put-global after FOLDER/script
domain add example.net --storage=1G
domain brand example.net --name=Net --logo=FOLDER/logo
administrator remove gone
administrator renew renewed
administrator add added --domain=example.net --read-only --content
receiver remove gone
receiver add added --kind=arrived
""";

    @TempDir private Path folder;

    @Test
    void revocationsAndCommandsRepeatAllThatWasLost() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("script"), SCRIPT);
        Files.write(
                folder.resolve("logo"),
                HexFormat.of().parseHex("89504e470d0a1a0a0000000d4948445200ff31"));
        try (var old = new Site(folder.resolve("old"), Clock.systemUTC());
                var next = new Site(folder.resolve("next"), Clock.systemUTC())) {
            BEFORE.lines().forEach(old::must);
            next.must(old.invite());
            old.awaitStandby();
            next.must("site pause");
            LOST.replace("FOLDER", folder.toString()).lines().forEach(old::must);
            deliver(old);
            next.must("site promote --force");
            next.must("site confirm");
            deliver(next);
            next.must("account add eve@full.example --password=PASSWORD");
            next.must("administrator renew gone");
            next.must("mailbox sender bob eve@full.example");

            Site.Ended unwritable =
                    next.run("site rescue --preview --commands=" + folder.resolve("script/below"));
            assertTrue(
                    unwritable.exit() == 1
                            && unwritable.output().contains("culver group add team ada"),
                    unwritable::output);
            assertTrue(
                    next.must("administrator list").contains("gone"), "a preview revokes nothing");
            assertEquals(1, next.run("site rescue --background --commands=unused").exit());

            Path file = folder.resolve("lost.sh");
            String said = next.must("site rescue --commands=" + file);
            assertTrue(
                    said.endsWith("\n0 messages rescued")
                            && said.contains("cy@full.example: a new account"),
                    said);
            assertFalse(
                    (next.must("administrator list") + next.must("receiver list")).contains("gone"),
                    said);
            assertNamesWhatIsLost(said);
            String senders = next.must("mailbox shares bob");
            assertTrue(senders.contains("eve@") && !senders.contains("ada"), senders);
            assertNotEquals(
                    next.must("account demand show bob"), next.must("account demand show ada"));
            run(file, next);
            for (String shown :
                    List.of(
                            "mailbox shares ada",
                            "sieve get ada main",
                            "account consent show ada",
                            "administrator list")) {
                assertEquals(
                        old.must(shown).lines().sorted().toList(),
                        next.must(shown).lines().sorted().toList());
            }
            assertOnlySecretsDiffer(next.must("site rescue"));
        }
    }

    private static void assertNamesWhatIsLost(String said) {
        String sign = ": lost, repeat by hand: ";
        for (String line :
                List.of(
                        "ada"
                                + sign
                                + "app passwords or second factor; names; retention; expiry; groups; rights on mailboxes; mailboxes or subscriptions; filters or annotations; quota",
                        "bob"
                                + sign
                                + "app passwords or second factor; names; filters or annotations",
                        "dee" + sign + "deletion",
                        "administrator added" + sign + "a change")) {
            assertTrue(said.lines().anyMatch(line::equals), line + " in " + said);
        }
        assertFalse(said.contains("gone" + sign), said);
    }

    private static void assertOnlySecretsDiffer(String repetition) {
        assertEquals(
                List.of(),
                repetition
                        .lines()
                        .filter(it ->
                                it.matches(".*culver [a-z].*") && !it.matches(".* (phone|added)"))
                        .toList());
    }

    private static void deliver(Site site) throws IOException {
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada>\nS: 250\nC: DATA\nS: 354\nC: Subject: twice\nC: .\nS: 250");
        }
    }

    /**
     * The shell calls a program that prints its words, and waits until this process has run them.
     */
    private void run(Path file, Site site) throws IOException, InterruptedException {
        Path program =
                Files.writeString(
                        folder.resolve("culver"),
                        "#!/bin/sh\nprintf '%s\\t' \"$@\"; echo; read -r done\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Process shell =
                new ProcessBuilder("sh", file.toString())
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader calls = shell.inputReader(StandardCharsets.UTF_8);
                OutputStream done = shell.getOutputStream()) {
            for (String call = calls.readLine(); call != null; call = calls.readLine()) {
                Site.Ended ended = site.run(List.of(call.strip().split("\t", -1)));
                assertEquals(0, ended.exit(), call + ended.output());
                done.write('\n');
                done.flush();
            }
        }
        assertEquals(0, shell.waitFor());
    }
}
