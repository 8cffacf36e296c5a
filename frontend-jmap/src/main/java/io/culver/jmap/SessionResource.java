package io.culver.jmap;

import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.mail.MailMethods;
import io.culver.jmap.user.PushMethods;
import io.culver.jmap.user.SieveScripts;
import io.culver.jmap.user.Submissions;
import io.culver.model.MailboxName;
import io.culver.model.email.EmailLimits;
import io.culver.model.sieve.ScriptLanguage;
import java.util.TreeSet;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Describes the server and a user's accounts. RFC 8620 §2 */
final class SessionResource {
    static final String CORE = "urn:ietf:params:jmap:core";

    private SessionResource() {}

    /**
     * @param url of the server, without a slash at its end
     */
    static ObjectNode of(SharedLogin login, long messageOctets, ScriptLanguage sieve, String url) {
        ObjectNode session = Ijson.object();
        ObjectNode capabilities = session.putObject("capabilities");
        String own = SharedLogin.idOf(login.own());
        capabilities
                .putObject(CORE)
                .put("maxSizeUpload", messageOctets)
                .put("maxConcurrentUpload", JmapLimits.UPLOADS)
                .put("maxSizeRequest", JmapLimits.REQUEST_OCTETS)
                .put("maxConcurrentRequests", JmapLimits.REQUESTS)
                .put("maxCallsInRequest", JmapLimits.CALLS)
                .put("maxObjectsInGet", EmailLimits.OBJECTS)
                .put("maxObjectsInSet", EmailLimits.CHANGED)
                .putArray("collationAlgorithms")
                .add(MailMethods.COLLATION);
        capabilities.putObject(MailMethods.CAPABILITY);
        ObjectNode accounts = session.putObject("accounts");
        login.accounts()
                .forEach((id, it) ->
                        accounts.putObject(id)
                                .put("name", it.ownerOf(MailboxName.INBOX))
                                .put("isPersonal", id.equals(own))
                                .put("isReadOnly", login.isReadOnly(id))
                                .putObject("accountCapabilities")
                                .set(
                                        MailMethods.CAPABILITY,
                                        MailMethods.capability(
                                                messageOctets,
                                                id.equals(own) && !it.isReadOnly())));
        // Deviates from RFC 8620 §2: mujmap needs the core in both places.
        accounts.forEach(it -> it.withObjectProperty("accountCapabilities").putObject(CORE));
        session.putObject("primaryAccounts").put(MailMethods.CAPABILITY, own).put(CORE, own);
        addPersonal(session, login, own);
        SieveScripts.offer(session, own, sieve);
        session.put("username", login.own().identity().user().value())
                .put("apiUrl", url + "/jmap/api")
                .put("downloadUrl", url + "/jmap/download/{accountId}/{blobId}/{name}?type={type}")
                .put("uploadUrl", url + "/jmap/upload/{accountId}")
                .put(
                        "eventSourceUrl",
                        url + "/jmap/events?types={types}&closeafter={closeafter}&ping={ping}");
        return session.put(
                "state", UUID.nameUUIDFromBytes(Ijson.write(session)).toString().substring(0, 13));
    }

    private static void addPersonal(ObjectNode session, SharedLogin login, String own) {
        ObjectNode capabilities = session.withObjectProperty("capabilities");
        login.offers()
                .pushKey()
                .ifPresent(it ->
                        capabilities.putObject(PushMethods.VAPID).put("applicationServerKey", it));
        for (String name : new TreeSet<>(Capabilities.personal(login).keySet())) {
            capabilities.putObject(name);
            session.withObjectProperty("primaryAccounts").put(name, own);
            ObjectNode details =
                    session.withObjectProperty("accounts")
                            .withObjectProperty(own)
                            .withObjectProperty("accountCapabilities")
                            .putObject(name);
            if (name.equals(Submissions.CAPABILITY)) {
                details.put("maxDelayedSend", 0).putObject("submissionExtensions");
                addToDelegated(session, login, details);
            }
        }
    }

    private static void addToDelegated(
            ObjectNode session, SharedLogin login, ObjectNode submission) {
        for (var account : session.path("accounts").properties()) {
            if (login.sendsFor(account.getKey()).isPresent()) {
                account.getValue()
                        .withObjectProperty("accountCapabilities")
                        .set(Submissions.CAPABILITY, submission);
            }
        }
    }
}
