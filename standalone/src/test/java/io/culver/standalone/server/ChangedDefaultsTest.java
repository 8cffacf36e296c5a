package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.FileHandles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code serve --check} names before an upgrade. */
class ChangedDefaultsTest {
    private static final String DOCUMENTS = "culver.search.attachments";
    private static final FileHandles PLENTY = FileHandles.of(Integer.MAX_VALUE, 2);
    private static final FileHandles FEW = FileHandles.of(1_024, 2);

    @Test
    void namesWhatChangesForTokensAndLdapGroups() {
        Map<String, Object> tokens =
                Map.of(
                        "culver.oidc.issuer",
                        "https://login.example.org",
                        "culver.oidc.end-sessions",
                        false,
                        DOCUMENTS,
                        false);
        assertNames("culver.oidc.link-accounts", ChangedDefaults.of(tokens, false, PLENTY));
        Map<String, Object> ldap =
                Map.of(
                        "culver.ldap.servers",
                        "ldaps://ldap.example.org",
                        "culver.ldap.groups-attribute",
                        "memberOf",
                        DOCUMENTS,
                        false);
        List<String> notes = ChangedDefaults.of(ldap, false, PLENTY);
        assertEquals(2, notes.size());
        assertNames("group add", notes.subList(0, 1));
        assertNames("--leave-ldap", notes.subList(1, 2));
    }

    @Test
    void namesAMissingDirectoryInMemory() {
        String key = "culver.search.memory-directory";
        List<String> notes = ChangedDefaults.of(Map.of(key, "/no/such"), false, PLENTY);
        assertNames(key, notes.subList(1, notes.size()));
    }

    @Test
    void namesMasterKeysUnlessTheStoreIsPlainOnPurpose() {
        Map<String, Object> values =
                new HashMap<>(Map.of("culver.mailbox.master-keys", "keys", DOCUMENTS, false));
        assertNames("encryption enable", ChangedDefaults.of(values, false, PLENTY));
        values.put("culver.mailbox.encrypt-new-store", false);
        assertEquals(List.of(), ChangedDefaults.of(values, false, PLENTY));
    }

    @Test
    void namesCassandraUnlessItsNodesAreAsked() {
        Map<String, Object> values = Map.of("culver.store", "cassandra", DOCUMENTS, false);
        assertNames("--with-store", ChangedDefaults.of(values, false, PLENTY));
        assertEquals(List.of(), ChangedDefaults.of(values, true, PLENTY));
    }

    @Test
    void namesALowLimitOfOpenFilesWhereClientsConnect() {
        assertNames(
                "admits 231 connections", ChangedDefaults.of(Map.of(DOCUMENTS, false), false, FEW));
        assertEquals(
                List.of(),
                ChangedDefaults.of(Map.of("culver.role", "search", DOCUMENTS, false), false, FEW));
    }

    @Test
    void namesTheSenderOfForwardsUnlessAnotherIsChosen() {
        String relay = "culver.lmtp.relay";
        String key = "culver.sieve.redirect-sender";
        List<String> notes =
                ChangedDefaults.of(Map.of(relay, "127.0.0.1:25", DOCUMENTS, false), false, PLENTY);
        assertNames(key, notes.subList(0, notes.size() - 1));
        assertNames(
                "account paused",
                ChangedDefaults.of(
                        Map.of(relay, "127.0.0.1:25", key, "sender", DOCUMENTS, false),
                        false,
                        PLENTY));
    }

    @Test
    void namesTheWorkersWhereDocumentsAreRead() {
        assertNames(DOCUMENTS, ChangedDefaults.of(Map.of("culver.role", "search"), false, PLENTY));
        assertEquals(List.of(), ChangedDefaults.of(Map.of("culver.role", "lmtp"), false, PLENTY));
    }

    @Test
    void namesAdministratorsAndResetsWhereHttpIsServed() {
        assertNames(
                "keepCredentials",
                ChangedDefaults.of(
                        Map.of("culver.http.enabled", true, DOCUMENTS, false), false, PLENTY));
    }

    /** The addresses are only judged. */
    @ParameterizedTest
    @CsvSource({
        "lmtp,    lmtp.relay,               192.0.2.1:25,           relay 192.0.2.1",
        "mailbox, lmtp.relay,               192.0.2.1:25,           relay 192.0.2.1",
        "mailbox, spam.rspamd,              http://192.0.2.1:11334, rspamd 192.0.2.1",
        "mailbox, cassandra.contact-points, 192.0.2.1:9042,         cassandra 192.0.2.1",
        "lmtp,    auth.address,             0.0.0.0,                culver.auth.address 0.0.0.0"
    })
    void namesAPeerUnlessItsNetworkIsPrivate(String role, String key, String value, String peer) {
        Map<String, Object> values =
                new HashMap<>(Map.of("culver.role", role, "culver." + key, value));
        values.put("culver.store", "cassandra");
        values.put("culver.auth.enabled", true);
        assertNames(peer, notesOnNetworks(values));

        values.put("culver.private-networks", "127.0.0.1, 192.0.2.0/24");
        assertEquals(List.of(), notesOnNetworks(values));
    }

    private static List<String> notesOnNetworks(Map<String, Object> values) {
        return ChangedDefaults.of(values, true, PLENTY).stream()
                .filter(it -> it.contains("culver.private-networks"))
                .toList();
    }

    private static void assertNames(String text, List<String> notes) {
        assertEquals(1, notes.size(), notes::toString);
        assertTrue(notes.getFirst().contains(text), notes::toString);
    }
}
