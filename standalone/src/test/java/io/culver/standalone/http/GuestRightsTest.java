package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rights follow the user, and a guest cannot reach beyond them. */
class GuestRightsTest extends JmapFixture {
    private JmapUser bob;

    @BeforeEach
    void addGuest() {
        bob = JmapUser.add(api, root);
        ada.imap("CREATE Team");
    }

    private String status(JmapUser user, String command) {
        try (ImapClient client = api.imap(user.name())) {
            return client.command(command).status();
        }
    }

    private String shared(String folder) {
        return ImapClient.quoted("Other Users/" + ada.name() + "/" + folder);
    }

    private boolean reads(JmapUser user) {
        return status(user, "EXAMINE " + shared("Team")).startsWith("OK");
    }

    private String acl() {
        return ada.imapResponse("GETACL Team")
                .replaceFirst("\\* ACL \"?Team\"? \\S+ \\S+ ?", "")
                .replace("\"", "");
    }

    private String alias(JmapUser user) {
        api.call(root, "account alias", "account", user.name(), "alias", "a" + user.name()).ok();
        return "a" + user.name();
    }

    private String shareWithGroupOf(JmapUser member) {
        String group = "g" + ada.name();
        api.call(root, "group add", "group", group, "user", member.name()).ok();
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        ada.name(),
                        "mailbox",
                        "Team",
                        "with",
                        "$" + group,
                        "rights",
                        "lr")
                .ok();
        return group;
    }

    @Test
    void aRenamedGuestIsShownAndRevokedByHisNewName() {
        ada.imap("SETACL Team " + bob.name() + " lr");
        JmapUser robert = rename(bob, "r" + bob.name());
        assertEquals(robert.name() + " lr", acl());
        ada.imap("SETACL Team " + robert.name() + " +s");
        assertEquals(robert.name() + " lrs", acl());
        ada.imap("DELETEACL Team " + robert.name());
        assertFalse(reads(robert));
    }

    @Test
    void anAliasRevokesWhatTheLoginNameGot() {
        ada.imap("SETACL Team " + bob.name() + " lr");
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        ada.name(),
                        "mailbox",
                        "Team",
                        "with",
                        alias(bob),
                        "rights",
                        "")
                .ok();
        assertFalse(reads(bob));
    }

    @Test
    void theNextHolderOfANameLeavesTheRightsOfTheFormerOne() {
        ada.imap("SETACL Team " + bob.name() + " lr");
        JmapUser robert = rename(bob, "r" + bob.name());
        JmapUser next = addNamed(bob.name());
        ada.imap("SETACL Team " + next.name() + " lrs");
        assertEquals(robert.name() + " lr " + next.name() + " lrs", acl());
        ada.imap("DELETEACL Team " + next.name());
        assertEquals(List.of(true, false), List.of(reads(robert), reads(next)));
    }

    @Test
    void aRightThatDoesNotApplyIsNotShown() {
        ada.imap("SETACL Team n" + bob.name() + " lr");
        assertFalse(reads(addNamed("n" + bob.name())));
        assertEquals("", acl());
    }

    @Test
    void aDenialHoldsForWhoeverGetsItsName() {
        String name = "n" + bob.name();
        String group = shareWithGroupOf(bob);
        ada.imap("SETACL Team -" + name + " lr");
        JmapUser newcomer = addNamed(name);
        api.call(root, "group add", "group", group, "user", name).ok();
        assertEquals(List.of(true, false), List.of(reads(bob), reads(newcomer)));
        assertEquals("", newcomer.imapResponse("LIST \"\" " + shared("*")));
        ada.imap("SETACL Team -" + name + " +s");
        assertFalse(reads(newcomer));
        ada.imap("DELETEACL Team -" + alias(newcomer));
        assertTrue(reads(newcomer));
    }

    @Test
    void aRevocationThatLeavesAccessSaysSo() {
        ada.imap("SETACL Team " + bob.name() + " lrs", "CREATE Team/Below");
        assertEquals(
                "OK [ALERT] "
                        + bob.name()
                        + " still has rights on 1 of the mailboxes below this one",
                status(ada, "DELETEACL Team " + bob.name()));
        shareWithGroupOf(bob);
        assertEquals(
                bob.name() + " still has the rights lr, through a group or as anyone",
                api.call(
                                root,
                                "mailbox share",
                                "account",
                                ada.name(),
                                "mailbox",
                                "Team",
                                "with",
                                bob.name(),
                                "rights",
                                "")
                        .ok()
                        .path("warning")
                        .asString());
        assertEquals("OK DELETEACL completed", status(ada, "DELETEACL Team/Below " + bob.name()));
    }

    @Test
    void aGuestCannotMoveAFolderThatIsHiddenFromHim() {
        ada.imap(
                "SETACL Team " + bob.name() + " lrswitekx",
                "CREATE Team/2027/Pay",
                "DELETEACL Team/2027/Pay " + bob.name());
        String rename = "RENAME " + shared("Team/2027") + " " + shared("Team/old");
        assertTrue(status(bob, rename).startsWith("NO [NOPERM]"));
        ada.imap("SETACL Team/2027/Pay " + bob.name() + " lx");
        assertTrue(status(bob, rename).startsWith("OK"));
    }

    @Test
    void aGuestsAnnotationsLeaveRoomForTheOwner() {
        ada.imap("SETACL Team " + bob.name() + " lrsw");
        try (ImapClient client = api.imap(bob.name())) {
            int stored = 0;
            for (int size : List.of(60_000, 10)) {
                while (client.command(
                                "SETMETADATA %s (/shared/n%s {%s+}\r\n%s)"
                                        .formatted(shared("Team"), stored, size, "x".repeat(size)))
                        .isOk()) {
                    stored++;
                }
                assertEquals(size == 10 ? 50 : 4, stored);
            }
        }
        for (int i = 0; i < 32; i++) {
            api.call(
                            root,
                            "sieve put",
                            "account",
                            ada.name(),
                            "name",
                            "s" + i,
                            "script",
                            "keep; #" + "x".repeat(60_000) + "\n")
                    .ok();
        }
        ada.imap("SETMETADATA Team (/private/comment \"mine\")");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "following",
                "Support-Consent",
                "push-until",
                "sieve/active",
                "sieve/seen/0",
                "incomplete"
            })
    void noUserWritesAMark(String mark) {
        for (String mailbox : List.of("\"\"", "Team")) {
            assertTrue(
                    status(
                                    ada,
                                    "SETMETADATA "
                                            + mailbox
                                            + " (/private/vendor/culver/"
                                            + mark
                                            + " \"yes\")")
                            .startsWith("NO [NOPERM]"));
        }
    }

    @Test
    void aSenderIsListedUnderHisPresentNameOrNotAtAll() {
        api.call(root, "mailbox sender", "account", ada.name(), "user", bob.name()).ok();
        JmapUser robert = rename(bob, "r" + bob.name());
        api.call(
                root,
                "mailbox sender",
                "account",
                ada.name(),
                "user",
                addNamed(bob.name()).name(),
                "remove",
                true);
        assertEquals(List.of(robert.name()), senders());
        api.call(root, "account delete", "account", robert.name()).ok();
        assertEquals(List.of(), senders());
    }

    private List<String> senders() {
        return JmapUser.texts(
                api.call(root, "mailbox shares", "account", ada.name()).ok().path("senders"));
    }

    @Test
    void aScriptWithAnotherSenderIsStoredWithAWarning() {
        Function<String, String> warning =
                from ->
                        api.call(
                                        root,
                                        "sieve put",
                                        "account",
                                        ada.name(),
                                        "name",
                                        "s",
                                        "script",
                                        "require \"vacation\"; vacation :from \""
                                                + from
                                                + "\" \"Away\";")
                                .ok()
                                .path("warning")
                                .asString("");
        assertTrue(warning.apply(bob.name()).startsWith("The user may not send as " + bob.name()));
        assertEquals("", warning.apply(alias(ada)));
    }

    @Test
    void guestsWhoHaveExchangedNamesAreRevokedOneByOne() {
        JmapUser carl = JmapUser.add(api, root);
        ada.imap("SETACL Team " + bob.name() + " lr", "SETACL Team " + carl.name() + " lrs");
        JmapUser parked = rename(bob, "p" + bob.name());
        JmapUser formerCarl = rename(carl, bob.name());
        JmapUser formerBob = rename(parked, carl.name());
        ada.imap("DELETEACL Team " + formerBob.name());
        assertEquals(formerCarl.name() + " lrs", acl());
        assertEquals(List.of(false, true), List.of(reads(formerBob), reads(formerCarl)));
    }

    @Test
    void aChainOfRenamedGuestsMakesWayForANewOne() {
        JmapUser carl = JmapUser.add(api, root);
        ada.imap("SETACL Team " + bob.name() + " lr", "SETACL Team " + carl.name() + " lrs");
        JmapUser formerCarl = rename(carl, "n" + carl.name());
        JmapUser formerBob = rename(bob, carl.name());
        ada.imap("SETACL Team " + addNamed(bob.name()).name() + " l");
        assertEquals(
                "%s lrs %s lr %s l".formatted(formerCarl.name(), formerBob.name(), bob.name()),
                acl());
    }

    @Test
    void anUndeletionBringsBackNothingThatWasRevoked() {
        ada.imap("SETACL Team " + bob.name() + " lr");
        api.call(root, "mailbox sender", "account", ada.name(), "user", bob.name()).ok();
        JmapUser robert = rename(bob, "r" + bob.name());
        String alias = alias(robert);
        api.call(root, "account delete", "account", robert.name()).ok();
        assertEquals(robert.name() + " lr", acl());
        ada.imap("DELETEACL Team " + alias);
        api.call(root, "mailbox sender", "account", ada.name(), "user", alias, "remove", true).ok();
        api.call(root, "account undelete", "account", robert.name()).ok();
        assertFalse(reads(robert));
        assertEquals(List.of(), senders());
    }

    @Test
    void aDenialByNameOutlastsARename() {
        String group = shareWithGroupOf(bob);
        ada.imap("SETACL Team -n" + bob.name() + " lr");
        JmapUser renamed = rename(addNamed("n" + bob.name()), "r" + bob.name());
        api.call(root, "group add", "group", group, "user", renamed.name()).ok();
        assertFalse(reads(renamed));
        ada.imap("DELETEACL Team -" + renamed.name());
        assertTrue(reads(renamed));
    }

    @Test
    void revokingAGroupOrDenyingAUserNamesTheMailboxesBelow() {
        String group = shareWithGroupOf(bob);
        ada.imap("CREATE Team/Below");
        assertTrue(
                status(ada, "SETACL Team -" + bob.name() + " lr")
                        .endsWith("on 1 of the mailboxes below this one"));
        assertTrue(
                status(ada, "DELETEACL Team $" + group)
                        .endsWith("on 1 of the mailboxes below this one"));
    }
}
