package io.culver.jmap.mail;

import io.culver.imap.store.EmailChanges;
import io.culver.imap.store.OctetWriter;
import io.culver.jmap.compose.Composer;
import io.culver.jmap.compose.ImportedMessage;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.message.Blobs;
import io.culver.jmap.message.EmailContents;
import io.culver.jmap.message.EmailKeywords;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailboxId;
import io.culver.model.Optionals;
import io.culver.model.Span;
import io.culver.model.UncheckedIo;
import io.culver.model.email.EmailRow;
import io.culver.model.email.NewEmail;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.SetError;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores new emails: composed, imported or copied ones. Each message is written twice, first to
 * count its octets, so that it is neither in memory nor on disk. RFC 8621 §4.6 to §4.8
 */
record EmailCreation(MailCall call, EmailChanges changes) {
    private static final String PLACE = " mailboxIds keywords receivedAt";

    ObjectNode create(Given email) {
        ApiRequest request = call.request();
        var wrong = new WrongProperties();
        NewEmail place = place(email, wrong, Flags.NONE, request.now());
        return add(
                place,
                new Composer(
                                it -> request.blobs().toAttach(call.account(), it),
                                request.now(),
                                request.server().random())
                        .compose(email, wrong));
    }

    static JsonNode importAll(MailCall call) {
        call.allowChange("accountId ifInState emails");
        var creation = new EmailCreation(call, call.account().change(call.ifInState()));
        return creation.each("emails", creation::imported);
    }

    private ObjectNode imported(Given email) {
        WrongProperties wrong = new WrongProperties().allow(email, "blobId" + PLACE);
        Optional<ImportedMessage> message =
                wrong.read(
                        email.get("blobId"),
                        it ->
                                new ImportedMessage(
                                        call.request()
                                                .blobs()
                                                .find(call.account(), it.text())
                                                .orElseThrow(
                                                        () -> it.invalid("the id of a blob"))));
        NewEmail place =
                place(
                        email,
                        wrong,
                        Flags.NONE,
                        message.flatMap(ImportedMessage::received)
                                .filter(EmailCreation::isStorable)
                                .orElseGet(call.request()::now));
        wrong.refuse();
        return add(
                place,
                message.filter(ImportedMessage::isMessage)
                        .orElseThrow(() ->
                                new SetError(
                                        "invalidEmail", "The blob does not begin with a header")));
    }

    /** RFC 8620 §5.4 */
    static JsonNode copy(MailCall call) {
        call.allowChange(
                "fromAccountId ifFromInState accountId ifInState create onSuccessDestroyOriginal destroyFromIfInState");
        Given arguments = call.arguments();
        MailCall from = BlobMethods.source(call);
        if (from.account().equals(call.account())) {
            throw arguments.get("fromAccountId").invalid("another account than accountId");
        }
        if (arguments
                .find("ifFromInState")
                .filter(it -> !it.text().equals(from.state()))
                .isPresent()) {
            throw SetError.mismatch();
        }
        boolean destroys = arguments.has("onSuccessDestroyOriginal");
        ObjectNode destruction =
                Ijson.object()
                        .put("accountId", arguments.get("fromAccountId").text())
                        .put(
                                "ifInState",
                                arguments
                                        .find("destroyFromIfInState")
                                        .map(Given::text)
                                        .orElse(null));
        var creation = new EmailCreation(call, call.account().change(call.ifInState()));
        ObjectNode response =
                creation.each(
                        "create",
                        it -> creation.copied(from, it, destruction.withArrayProperty("destroy")));
        if (destroys) {
            call.request().chain().thenSetEmails(destruction);
        }
        return response.set("fromAccountId", destruction.path("accountId"));
    }

    private ObjectNode copied(MailCall from, Given email, ArrayNode originals) {
        WrongProperties wrong = new WrongProperties().allow(email, "id" + PLACE);
        Optional<String> id = wrong.read(email.get("id"), Given::id);
        wrong.refuse();
        EmailRow original =
                from.rows(id.stream().toList()).stream().findAny().orElseThrow(SetError::notFound);
        NewEmail place =
                place(
                        email,
                        wrong,
                        original.keywords(),
                        Instant.ofEpochSecond(original.received()));
        wrong.refuse();
        ObjectNode created =
                add(
                        place,
                        original.size(),
                        out ->
                                new EmailContents(from.account(), List.of(original))
                                        .open(original, new Span(0, original.size()))
                                        .transferTo(out));
        originals.add(ObjectIds.of(original.id()));
        return created;
    }

    private ObjectNode each(String argument, Function<Given, ObjectNode> create) {
        if (call.arguments().find(argument).isEmpty()) {
            throw call.arguments().get(argument).invalid("an object");
        }
        var results = new SetCall(call.arguments(), argument, call.request().chain());
        results.createEach(create);
        if (!changes.hasBegun()) {
            changes.set(List.of());
        }
        return call.changed(changes.oldState(), call.state(), results);
    }

    private NewEmail place(Given email, WrongProperties wrong, Flags keywords, Instant received) {
        Set<MailboxId> mailboxes =
                wrong.find(
                                email,
                                "mailboxIds",
                                set -> EmailSet.members(set, it -> MailboxSet.mailbox(call, it)))
                        .orElse(Set.of());
        Instant time = wrong.find(email, "receivedAt", Given::utcDate).orElse(received);
        if (mailboxes.isEmpty()) {
            wrong.add("mailboxIds", "An email must be in a mailbox");
        }
        if (!isStorable(time)) {
            wrong.add("receivedAt", "receivedAt is out of range");
        }
        return new NewEmail(
                mailboxes,
                wrong.find(
                                email,
                                "keywords",
                                it -> Flags.copyOf(EmailSet.members(it, EmailKeywords::storable)))
                        .orElse(keywords),
                time);
    }

    private static boolean isStorable(Instant time) {
        return Optionals.ifValid(() -> InternalDate.of(time)).isPresent();
    }

    private ObjectNode add(NewEmail place, OctetWriter message) {
        long most = call.request().server().messageOctets();
        var counter =
                new OutputStream() {
                    private long size;

                    @Override
                    public void write(int octet) {
                        count(1);
                    }

                    @Override
                    public void write(byte[] octets, int offset, int length) {
                        count(length);
                    }

                    private void count(int length) {
                        size += length;
                        if (size > most) {
                            throw new SetError(
                                    "tooLarge", "The message is too large", List.of(), most);
                        }
                    }
                };
        UncheckedIo.run(() -> message.writeTo(counter));
        return add(place, counter.size, message);
    }

    private ObjectNode add(NewEmail place, long size, OctetWriter message) {
        EmailChanges.Added added = changes.add(place, size, message);
        return Ijson.object()
                .put("id", ObjectIds.of(added.id()))
                .put("blobId", Blobs.idOf(added.id()))
                .put("threadId", ObjectIds.of(added.thread()))
                .put("size", size);
    }
}
