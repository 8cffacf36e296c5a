package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * A new holder of an account's or a domain's name inherits nothing. Ada is the neighbour who has
 * shared her INBOX.
 */
class ErasedNamesTest extends JmapFixture {
    private JsonNode as(String command, Object... arguments) {
        return api.call(root, command, arguments).ok();
    }

    private void addMember(String name, String group) {
        as("account add", "account", name, "hash", ServedApi.HASH);
        as("group add", "group", group, "user", name);
    }

    private String rights() {
        return ada.imapResponse("GETACL INBOX");
    }

    @Test
    void theRightsOfAnErasedUserEnd() {
        JmapUser guest = JmapUser.add(api, root);
        JmapUser other = JmapUser.add(api, root);
        ada.imap("SETACL INBOX " + other.name() + " lr");
        String without = rights();
        ada.imap("SETACL INBOX " + guest.name() + " lrs", "SETACL INBOX -" + guest.name() + " s");
        as("account delete", "account", guest.name());
        assertNotEquals(without, rights(), "the account can still be undeleted");

        as("site erase", "account", guest.name());

        assertEquals(without, rights());
    }

    @Test
    void aDomainIsErasedOnceItHasNoAccounts() {
        String token = api.administrator("holder", false, false, "sold.example");
        as("domain add", "domain", "sold.example");
        as("account alias", "account", ada.name(), "alias", "@sold.example");
        addMember("bob@sold.example", "team@sold.example");
        String without = rights();
        as(
                "mailbox share",
                "account",
                ada.name(),
                "mailbox",
                "INBOX",
                "with",
                "$team@sold.example",
                "rights",
                "lr");

        assertFalse(as("domain remove", "domain", "sold.example").hasNonNull("erased"));
        api.call(token, "account delete", "account", "bob@sold.example").ok();

        assertEquals(
                JmapUser.json(
                        "{dismissed: ['holder'], groups: [], deletedAccounts: ['bob@sold.example'], aliases: 1, groupsHadUsers: true}"),
                as("domain remove", "domain", "sold.example").path("erased"));
        assertEquals(without, rights());
        as("site erase", "account", "bob@sold.example");
        as("domain remove", "domain", "sold.example");

        assertEquals(without, rights());
        addMember("bob@sold.example", "team@sold.example");
        assertEquals(
                "",
                new JmapUser(api, "bob@sold.example", "")
                        .imapResponse("LIST \"\" \"Other Users/*\""));
        assertEquals(401, api.call(token, "account show", "account", "bob@sold.example").status());
    }
}
