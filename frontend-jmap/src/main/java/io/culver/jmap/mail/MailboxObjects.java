package io.culver.jmap.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.jmap.core.Ijson;
import io.culver.model.ListedMailbox;
import io.culver.model.Right;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.ObjectIds;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Mailboxes as JSON, and {@code Mailbox/get}. RFC 8621 §2 */
final class MailboxObjects {
    static final List<String> COUNTS =
            List.of("totalEmails", "unreadEmails", "totalThreads", "unreadThreads");

    /** All are false, as accounts are read-only. */
    private static final List<String> CHANGES =
            List.of(
                    "mayAddItems",
                    "mayRemoveItems",
                    "maySetSeen",
                    "maySetKeywords",
                    "mayCreateChild",
                    "mayRename",
                    "mayDelete",
                    "maySubmit");

    private MailboxObjects() {}

    static JsonNode get(MailCall call) {
        call.arguments().allow(MailCall.GET);
        Set<String> wanted =
                call.properties(
                        "id name parentId role sortOrder myRights isSubscribed "
                                + String.join(" ", COUNTS));
        return call.got(
                call.ids().equals(Optional.of(List.<String>of()))
                        ? Stream.empty()
                        : all(call, COUNTS.stream().anyMatch(wanted::contains)).stream()
                                .map(it -> it.retain(wanted)));
    }

    /** By ascending id. Of several mailboxes with one special use, the oldest has the role. */
    static List<ObjectNode> all(MailCall call, boolean withCounts) {
        Set<String> roles = new HashSet<>();
        return call.account().mailboxes(withCounts).stream()
                .sorted(Comparator.comparingLong(it -> it.id().value()))
                .map(it -> call.room().take(of(it, role(it.listed()).filter(roles::add))))
                .toList();
    }

    private static Optional<String> role(ListedMailbox it) {
        return it.name().isInbox()
                ? Optional.of("inbox")
                : it.use().map(use -> use.name().toLowerCase(Locale.ROOT));
    }

    /** A mailbox whose parent is hidden has its whole path as its name, so that siblings differ. */
    private static ObjectNode of(EmailMailbox it, Optional<String> role) {
        ListedMailbox listed = it.listed();
        ObjectNode json =
                Ijson.object()
                        .put("id", ObjectIds.of(it.id()))
                        .put(
                                "name",
                                Ijson.clean(
                                        it.parent().isPresent()
                                                ? listed.name().levels().getLast()
                                                : listed.name().value()))
                        .put("parentId", it.parent().map(ObjectIds::of).orElse(null))
                        .put("role", role.orElse(null))
                        .put("sortOrder", 0)
                        .put("isSubscribed", listed.isSubscribed())
                        .put("totalEmails", it.counts().emails())
                        .put("unreadEmails", it.counts().unreadEmails())
                        .put("totalThreads", it.counts().threads())
                        .put("unreadThreads", it.counts().unreadThreads());
        ObjectNode rights =
                json.putObject("myRights")
                        .put("mayReadItems", listed.rights().contains(Right.READ));
        CHANGES.forEach(right -> rights.put(right, false));
        return json;
    }
}
