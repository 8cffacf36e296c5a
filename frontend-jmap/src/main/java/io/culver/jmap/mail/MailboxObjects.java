package io.culver.jmap.mail;

import io.culver.jmap.core.Ijson;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxId;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.ObjectIds;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Mailboxes as JSON, and {@code Mailbox/get}. RFC 8621 §2 */
final class MailboxObjects {
    static final List<String> COUNTS =
            List.of("totalEmails", "unreadEmails", "totalThreads", "unreadThreads");

    /** The rights of IMAP that each needs. */
    private static final Map<String, Rights> RIGHTS =
            new TreeMap<>(
                    Map.of(
                            "mayReadItems",
                            Rights.parse("lr"),
                            "mayAddItems",
                            Rights.parse("i"),
                            "mayRemoveItems",
                            Rights.parse("te"),
                            "maySetSeen",
                            Rights.parse("s"),
                            "maySetKeywords",
                            Rights.parse("w"),
                            "mayCreateChild",
                            Rights.parse("k"),
                            "mayRename",
                            Rights.parse("x"),
                            "mayDelete",
                            Rights.parse("x"),
                            "maySubmit",
                            Rights.parse("p")));

    private MailboxObjects() {}

    static JsonNode get(MailCall call) {
        call.arguments().allow(MailCall.GET);
        // Deviates from RFC 8620 §5.1: Twake Mail requests namespace and rights, which no mailbox
        // has.
        Set<String> wanted =
                call.properties(
                        "id name parentId role sortOrder myRights isSubscribed namespace rights "
                                + String.join(" ", COUNTS));
        return call.got(
                        call.ids().equals(Optional.of(List.<String>of()))
                                ? Stream.empty()
                                : all(call, COUNTS.stream().anyMatch(wanted::contains)).stream()
                                        .map(it -> it.retain(wanted)))
                .put("state", call.mailboxes().state());
    }

    /** By ascending id. Of several mailboxes with one special use, the oldest has the role. */
    static List<ObjectNode> all(MailCall call, boolean withCounts) {
        Set<String> roles = new HashSet<>();
        List<EmailMailbox> mailboxes = call.account().mailboxes(withCounts);
        Predicate<EmailMailbox> mayCreateBeside = mayCreateBeside(mailboxes, call);
        return mailboxes.stream()
                .sorted(Comparator.comparingLong(it -> it.id().value()))
                .map(it ->
                        of(
                                it,
                                role(it.listed()).filter(roles::add),
                                mayCreateBeside.test(it),
                                call))
                .map(call.room()::take)
                .toList();
    }

    /** A rename needs this, too. Only the owner creates mailboxes at the top. RFC 4314 §4 */
    private static Predicate<EmailMailbox> mayCreateBeside(List<EmailMailbox> all, MailCall call) {
        if (call.account().prefix().isEmpty()) {
            return _ -> true;
        }
        Set<MailboxId> parents =
                all.stream()
                        .filter(it -> it.listed().rights().contains(Right.CREATE))
                        .map(EmailMailbox::id)
                        .collect(Collectors.toSet());
        return it -> it.parent().filter(parents::contains).isPresent();
    }

    private static Optional<String> role(ListedMailbox it) {
        return it.name().isInbox()
                ? Optional.of("inbox")
                : it.use().map(use -> use.name().toLowerCase(Locale.ROOT));
    }

    /** A mailbox whose parent is hidden has its whole path as its name, so that siblings differ. */
    private static ObjectNode of(
            EmailMailbox it, Optional<String> role, boolean mayCreateBeside, MailCall call) {
        boolean isReadOnly = call.request().login().own().isReadOnly();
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
                        .put("sortOrder", it.sortOrder())
                        .put("isSubscribed", call.mailboxes().isSubscribed(listed))
                        .put("totalEmails", it.counts().emails())
                        .put("unreadEmails", it.counts().unreadEmails())
                        .put("totalThreads", it.counts().threads())
                        .put("unreadThreads", it.counts().unreadThreads());
        ObjectNode rights = json.putObject("myRights");
        RIGHTS.forEach((name, needed) ->
                rights.put(
                        name,
                        listed.rights().all().containsAll(needed.all())
                                && (!isReadOnly || needed.contains(Right.READ))
                                && !(listed.name().isInbox() && needed.contains(Right.DELETE))));
        if (!mayCreateBeside) {
            rights.put("mayRename", false);
        }
        return json;
    }
}
