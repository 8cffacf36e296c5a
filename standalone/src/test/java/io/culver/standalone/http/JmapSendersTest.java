package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.server.LookupClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may send under which address, by JMAP and through Postfix. */
class JmapSendersTest extends SendingFixture {
    private String sendersForPostfix(String address) throws IOException {
        try (var postfix = new LookupClient(api.server.lookup().orElseThrow())) {
            return postfix.find("senders", address);
        }
    }

    private ServedApi.Answer letSend(String user, boolean isAllowed) {
        return api.call(
                root, "mailbox sender", "account", ada.name(), "user", user, "remove", !isAllowed);
    }

    @Test
    void aDetailIsAllowedUnlessItIsAnotherAccountsName() throws IOException {
        String shop = ada.name().replace("@", "+shop@");
        assertEquals("", sendAs(ada, shop));
        assertEquals("OK " + ada.name(), sendersForPostfix(shop));
        String named = ada.create("Identity", "email: '" + shop + "'");
        String mail = of("From: ADA~To: b@x").replace(identity(), named);
        assertEquals("", send(mail));
        assertEquals("MAIL FROM:<" + shop + ">", relay.accepted().getLast().mail());

        addNamed(shop);
        assertEquals("forbiddenMailFrom", send(mail));
        assertEquals("forbiddenFrom", sendAs(ada, shop));
        assertEquals("OK " + shop, sendersForPostfix(shop));
        assertEquals(
                "invalidEmail from",
                send(of("From: " + "ADA,~ ".repeat(19) + "ADA~Sender: ADA~To: b@x")));
    }

    @Test
    void aDelegateSendsFromBothAccountsUntilTheRightEnds() throws IOException {
        JmapUser bob = JmapUser.add(api, root);
        ada.imap("SETACL Drafts " + bob.name() + " lrswite");
        letSend(bob.name(), true).ok();
        assertTrue(
                bob.session()
                        .path("accounts")
                        .path(ada.account())
                        .toString()
                        .contains("maxDelayedSend"));
        JmapUser guest = bob.in(ada);
        assertEquals(List.of("drafts"), guest.call("Mailbox/get", "").findValuesAsString("role"));
        assertEquals(
                List.of(bob.name(), ada.name()),
                bob.call("Identity/get", "").findValuesAsString("email"));
        assertEquals(
                List.of(ada.name()), guest.call("Identity/get", "").findValuesAsString("email"));
        assertEquals("OK " + ada.name() + "," + bob.name(), sendersForPostfix(ada.name()));
        String shared = submission(guest, ada.name());
        assertEquals("", guest.tryCreate("EmailSubmission", shared) + sendAs(bob, ada.name()));
        assertEquals("MAIL FROM:<" + ada.name() + ">", relay.accepted().getFirst().mail());
        assertEquals("forbiddenFrom", sendAs(ada, bob.name()));
        ada.imap("SETACL Sent " + bob.name() + " lr", "SETACL Drafts " + bob.name() + " l");
        assertEquals("invalidProperties emailId", guest.tryCreate("EmailSubmission", shared));
        ada.imap("SETACL Drafts " + bob.name() + " lr");

        letSend(bob.name(), false).ok();
        assertEquals("invalidProperties identityId", guest.tryCreate("EmailSubmission", shared));
        assertEquals("forbiddenFrom", sendAs(bob, ada.name()));
        assertEquals("OK " + ada.name(), sendersForPostfix(ada.name()));
        assertEquals(2, relay.accepted().size());
    }

    @Test
    void theRightAndTheSignatureFollowTheAccountsAndNotTheirNames() throws IOException {
        JmapUser bob = JmapUser.add(api, root);
        letSend(bob.name(), true).ok();
        assertEquals("", bob.update("Identity", identity(), "name: 'Team'"));
        JmapUser robert = rename(bob, "r" + bob.name());
        String team = rename(ada, "t" + ada.name()).name();
        api.call(root, "account shared", "account", team, "setting", "on").ok();
        api.call(root, "account disable", "account", team).ok();
        assertEquals("forbiddenFrom", sendAs(addNamed(bob.name()), team));
        assertEquals("", sendAs(robert, team));
        assertEquals(
                List.of("", "Team"), robert.call("Identity/get", "").findValuesAsString("name"));
        assertEquals("OK " + robert.name(), sendersForPostfix(team));
        api.call(root, "account disable", "account", robert.name()).ok();
        assertEquals("NOTFOUND ", sendersForPostfix(team));
    }

    @Test
    void aRightForTheNextHolderOfANameLeavesThatOfTheFormerOne() throws IOException {
        JmapUser bob = JmapUser.add(api, root);
        letSend(bob.name(), true).ok();
        String both = "OK " + ada.name() + "," + rename(bob, "r" + bob.name()).name();

        letSend(addNamed(bob.name()).name(), true).ok();
        assertEquals(both + "," + bob.name(), sendersForPostfix(ada.name()));

        letSend(bob.name(), false).ok();
        assertEquals(both, sendersForPostfix(ada.name()));
    }

    @Test
    void theOwnerGivesSeesAndRevokesTheRightInTheConsole() {
        JmapUser bob = JmapUser.add(api, root);
        Browser own = Browser.of(api, ada.name());
        assertEquals(200, own.get("/sharing/sender").status());
        own.post("/sharing/sender", "sender", bob.name(), "present", "wrong");
        assertEquals("forbiddenFrom", sendAs(bob, ada.name()));
        for (String form :
                List.of("/sharing/remove-sender", "/safety/remove", "/safety/lock-out")) {
            own.post("/sharing/sender", "sender", bob.name(), "present", ServedApi.PASSWORD);
            assertEquals("", sendAs(bob, ada.name()));
            for (String page : List.of("/sharing", "/safety", "/safety/lock-out/access")) {
                assertTrue(own.get(page).body().contains("may send mail under"), page);
            }
            String id = "sender " + bob.name();
            own.post(form, "sender", bob.name(), "ticked", id, "setting", id);
            assertEquals("forbiddenFrom", sendAs(bob, ada.name()), form);
        }
        assertTrue(own.get("/safety").body().contains("Right to send withdrawn"));
    }
}
