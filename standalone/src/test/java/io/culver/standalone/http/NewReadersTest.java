package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mail that comes back reaches no later guest, unless the caller agrees. */
class NewReadersTest extends JmapFixture {
    private static final String[] DELETE = {"SELECT Team", "STORE 1:* +FLAGS (\\Deleted)", "CLOSE"};

    private ServedApi.Answer call(String command, Object... arguments) {
        List<Object> all = new ArrayList<>(List.of("account", ada.name()));
        all.addAll(List.of(arguments));
        return api.awaited(root, api.call(root, command, all.toArray()));
    }

    private int messagesIn(String mailbox) {
        return ada.mailbox(mailbox).path("totalEmails").asInt();
    }

    /** Returns a time at which the folder had the message. */
    private String deleteFromTeam(String... shares) {
        ada.imap("CREATE Team");
        Stream.of(shares).forEach(it -> ada.imap("SETACL Team " + it + " lr"));
        ada.append("Team", "Subject: complaint\n\n");
        String before = Moment.between().toString();
        ada.imap(DELETE);
        return before;
    }

    private Object[] arguments(String way, String before, Object... more) {
        List<Object> all = new ArrayList<>(List.of(more));
        all.addAll(
                switch (way) {
                    case "account restore" -> List.of("at", before);
                    case "account undo" -> List.of("since", before, "credential", "password");
                    case "timeline undo" ->
                            List.of(
                                    "row",
                                    call("account missing").ok().at("/losses/0/id").asString());
                    default -> List.of();
                });
        return all.toArray();
    }

    private void assertRefused(ServedApi.Answer answer) {
        assertTrue(answer.body().contains("--allow-new-readers"), answer.body());
        assertEquals(0, messagesIn("Team"));
    }

    static List<String> ways() {
        return List.of(
                "message undelete",
                "account restore",
                "account undo",
                "account bring-back",
                "timeline undo");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void aLaterGuestNeedsTheOption(String way) {
        String before = deleteFromTeam();
        ada.imap("SETACL Team " + JmapUser.add(api, root).name() + " lr");

        assertRefused(call(way, arguments(way, before)));

        call(way, arguments(way, before, "allowNewReaders", true)).ok();
        assertEquals(1, messagesIn("Team"));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void formerGuestsAndAnUnchangedGroupNeedNone(String way) {
        String group = "team" + UUID.randomUUID();
        api.call(root, "group add", "group", group, "user", ada.name()).ok();
        String before = deleteFromTeam(JmapUser.add(api, root).name(), "$" + group);

        call(way, arguments(way, before)).ok();

        assertEquals(1, messagesIn("Team"));
    }

    @Test
    void aLaterMemberOfAGroupIsALaterGuest() {
        api.call(root, "group add", "group", "grown", "user", ada.name()).ok();
        var _ = deleteFromTeam("$grown");
        api.call(root, "group add", "group", "grown", "user", JmapUser.add(api, root).name()).ok();

        assertRefused(call("message undelete"));
    }

    @Test
    void aGuestWhoWasAwayInBetweenIsOne() {
        String guest = JmapUser.add(api, root).name();
        var _ = deleteFromTeam(guest);
        ada.imap("DELETEACL Team " + guest);
        ada.append("Team", "Subject: about the guest\n\n");
        ada.imap(DELETE);
        ada.imap("SETACL Team " + guest + " lr");

        assertRefused(call("message undelete"));
    }

    @Test
    void anotherFolderCountsWithItsOwnGuests() {
        String before = deleteFromTeam();
        ada.imap("CREATE Open", "SETACL Open " + JmapUser.add(api, root).name() + " lr");

        assertRefused(call("message undelete", "into", "Open/Found"));
        assertRefused(call("account restore", "at", before, "into", "Open"));

        call("message undelete", "into", "Mine").ok();
        assertEquals(1, messagesIn("Mine"));
    }

    @Test
    void aDeletedFolderReturnsWithoutTheLaterGuestsOfItsParent() {
        ada.imap("CREATE Work", "CREATE Work/Old");
        ada.append("Work/Old", "Subject: complaint\n\n");
        String before = Moment.between().toString();
        ada.imap("DELETE Work/Old", "SETACL Work " + JmapUser.add(api, root).name() + " lr");

        call("account restore", "at", before).ok();

        assertEquals(1, messagesIn("Old"));
        assertEquals(0, call("mailbox rights", "mailbox", "Work/Old").ok().path("shares").size());
    }

    @Test
    void theConsoleAgreesOnlyToTheReadersThatItHasShown() {
        var _ = deleteFromTeam();
        ada.imap("SETACL Team " + JmapUser.add(api, root).name() + " lr");
        Browser browser = Browser.of(api, ada.name());
        String undo = Browser.form(browser.get("/timeline"), "Undo");
        assertTrue(browser.post(undo).body().contains("name=\"readers\""));

        browser.post(undo, "confirmed", "yes");
        assertEquals(0, messagesIn("Team"));

        browser.post(undo, "confirmed", "yes", "readers", "yes");
        assertEquals(1, messagesIn("Team"));
    }
}
