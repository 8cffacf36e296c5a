package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.imap.limits.FrontendLimits;
import io.culver.runtime.memory.HeapShare;
import io.culver.standalone.config.EncryptionSettings;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.SearchSettings;
import io.culver.standalone.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The defaults that differ from those of the last release, and can stop an installation that has
 * relied on them. The release notes have the same list.
 */
public final class ChangedDefaults {
    private ChangedDefaults() {}

    /**
     * A sentence with its step for each change that concerns this configuration and this process.
     *
     * @param checksStore whether Cassandra's nodes are asked, too
     */
    public static List<String> of(Map<String, Object> values, boolean checksStore) {
        return of(values, checksStore, FileHandles.OF_THIS_PROCESS);
    }

    static List<String> of(Map<String, Object> values, boolean checksStore, FileHandles handles) {
        List<String> notes = new ArrayList<>();
        try (Settings settings = Settings.of(values)) {
            Role role = Role.parse(settings.server().role());
            boolean isAll = role == Role.ALL;
            boolean opensCassandra =
                    (isAll || role == Role.MAILBOX)
                            && settings.server().store().equals("cassandra");
            if (opensCassandra && !checksStore) {
                notes.add(
                        "a Cassandra that can lose mail gets no new keyspace, and raises a critical alert; add --with-store to check yours");
            }
            if (isAll || role == Role.MAILBOX) {
                notes.addAll(ofIdentities(settings));
                notes.addAll(ofEncryption(settings.encryption()));
            }
            if ((isAll || role == Role.FRONTEND_HTTP) && settings.http().enabled()) {
                notes.add(
                        "administrators lose their rights with their account, and a reset of a password revokes app passwords; check 'administrator list', and let panels send keepCredentials for routine changes");
            }
            int clients = handles.clients().size();
            if ((isAll || role == Role.FRONTEND_IMAP)
                    && clients
                            < HeapShare.IMAP_CONNECTIONS.entries(
                                    FrontendLimits.CONNECTION_OCTETS)) {
                notes.add(
                        "the limit of open files admits %s connections of mail clients; for more, raise the service's hard limit"
                                .formatted(clients));
            }
            boolean forwards = (isAll || role == Role.LMTP) && !settings.lmtp().relay().isEmpty();
            if (forwards && settings.filters().redirectSender().equals("auto")) {
                notes.add(
                        "forwards leave under the user's address; if your MTA rewrites senders, or gives Culver internal addresses, set culver.sieve.redirect-sender to 'sender'");
            }
            if (forwards) {
                notes.add(
                        "disabled accounts and users who have left stop forwarding and replying: 'account paused' lists them; filters send to at most culver.sieve.addresses-per-hour addresses");
            }
            if ((isAll || role == Role.SEARCH) && settings.search().attachments()) {
                notes.add(
                        "searches of bodies fail while no worker for documents can start; if search_attachments_skipped_total has the reason 'start', mend that, or turn off culver.search.attachments");
                notes.addAll(ofWorkers(settings.search()));
            }
            for (String advice : PlainPeers.check(settings)) {
                notes.add(advice + "; until then, a new or finalized store refuses the connection");
            }
        }
        return notes;
    }

    /** A search node does not know here whether the store is encrypted. */
    private static List<String> ofWorkers(SearchSettings search) {
        return Files.isDirectory(Path.of(search.memoryDirectory()))
                ? List.of()
                : List.of(
                        "with master keys, workers keep documents in memory, and none starts without culver.search.memory-directory; set it to a file system in memory");
    }

    private static List<String> ofEncryption(EncryptionSettings own) {
        return own.masterKeys().isEmpty() || own.allowsPlain()
                ? List.of()
                : List.of(
                        "with master keys, a store without accounts is encrypted at the start, and any other plain one is DEGRADED; if 'encryption status' says 'off', run 'encryption enable', or set culver.mailbox.encrypt-new-store to 'false'");
    }

    private static List<String> ofIdentities(Settings settings) {
        List<String> notes = new ArrayList<>();
        if (!settings.oidc().issuer().isEmpty() && settings.oidc().linkAccounts()) {
            notes.add(
                    "a token without its user's id is refused; give all tokens the claim 'sub', or turn off culver.oidc.link-accounts");
        }
        if (!settings.oidc().issuer().isEmpty() && settings.oidc().endSessions()) {
            notes.add(
                    "a session ends with its token; let tokens live for about an hour, or turn off culver.oidc.end-sessions");
        }
        if (!settings.ldap().servers().isEmpty() && !settings.ldap().groupsAttribute().isEmpty()) {
            notes.add(
                    "users of LDAP have only its groups, also before their next login; enter there those that you gave by 'group add'");
        }
        if (!settings.ldap().servers().isEmpty()) {
            notes.add(
                    "'account password' refuses users of LDAP; change their passwords there, or add --leave-ldap");
        }
        return notes;
    }
}
