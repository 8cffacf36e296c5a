package io.culver.jmap.user;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.ApiRequest;
import io.culver.jmap.mail.FilterTree;
import io.culver.jmap.mail.MailCall;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.email.EmailRow;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.SetError;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The capability for sending. A submission is destroyed as soon as the relay has its message. RFC
 * 8621 §7
 */
public final class Submissions {
    public static final String CAPABILITY = "urn:ietf:params:jmap:submission";
    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of(
                    "Identity/get",
                    it -> identities(it).get(it),
                    "Identity/changes",
                    it -> identities(it).objects().changes(it),
                    "Identity/set",
                    it -> identities(it).set(it),
                    "EmailSubmission/get",
                    it ->
                            FewObjects.NONE.get(
                                    it,
                                    "id identityId emailId threadId envelope sendAt undoStatus deliveryStatus dsnBlobIds mdnBlobIds"),
                    "EmailSubmission/changes",
                    FewObjects.NONE::changes,
                    "EmailSubmission/query",
                    it -> select(it).query(it),
                    "EmailSubmission/queryChanges",
                    it -> select(it).queryChanges(it),
                    "EmailSubmission/set",
                    Submissions::set);

    private Submissions() {}

    private static Identities identities(MailCall call) {
        return new Identities(
                call.request().login().own(), call.request().sendingAccount(call.arguments()));
    }

    private static FewObjects select(MailCall call) {
        return FewObjects.NONE.select(
                call,
                it -> {
                    if (!it.name().matches("(identity|email|thread)Ids|undoStatus|before|after")) {
                        throw FilterTree.unsupported("There is no condition " + it.name());
                    }
                    return _ -> true;
                },
                Set.of("emailId", "threadId", "sentAt", "sendAt"));
    }

    private static JsonNode set(MailCall call) {
        SetCall results = FewObjects.NONE.set(call, " onSuccessUpdateEmail onSuccessDestroyEmail");
        List<Given> updates =
                call.arguments().find("onSuccessUpdateEmail").stream()
                        .flatMap(Given::properties)
                        .toList();
        List<String> destroys =
                call
                        .arguments()
                        .find("onSuccessDestroyEmail")
                        .map(Given::list)
                        .orElse(List.of())
                        .stream()
                        .map(Given::id)
                        .toList();
        FewObjects identities = identities(call).objects();
        ObjectNode following = call.response();
        try {
            results.createEach(it -> {
                ObjectNode sent = send(call, identities, it);
                String email = sent.path("emailId").asString();
                updates.stream()
                        .filter(patch -> patch.name().equals("#" + it.name()))
                        .forEach(patch ->
                                following.withObjectProperty("update").set(email, patch.json()));
                if (destroys.contains("#" + it.name())) {
                    following.withArrayProperty("destroy").add(email);
                }
                return sent.without("emailId");
            });
        } finally { // what has left must not stay a draft, whatever becomes of the next one
            if (following.size() > 1) {
                call.request().chain().thenSetEmails(following);
            }
        }
        results.updateEach((_, _) -> {
            throw SetError.notFound();
        });
        results.destroyEach(_ -> {
            throw SetError.notFound();
        });
        return call.changed(Optional.of(FewObjects.NONE.state()), FewObjects.NONE.state(), results);
    }

    private static ObjectNode send(MailCall call, FewObjects identities, Given given) {
        ApiRequest request = call.request();
        WrongProperties wrong = new WrongProperties().allow(given, "identityId emailId envelope");
        Optional<ObjectNode> identity =
                wrong.read(
                        given.get("identityId"),
                        it ->
                                identities
                                        .find(request.chain().resolve(it.text()))
                                        .orElseThrow(() -> it.invalid("the id of an identity")));
        Optional<EmailRow> email =
                wrong.read(
                        given.get("emailId"),
                        it ->
                                call.rows(List.of(it.text())).stream()
                                        .findAny()
                                        .orElseThrow(() -> it.invalid("the id of an email")));
        Optional<MailEnvelope> envelope = wrong.find(given, "envelope", Submissions::envelope);
        wrong.refuse();
        MailEnvelope used;
        try {
            used =
                    request.user()
                            .submit(
                                    request.sendingAccount(call.arguments()),
                                    call.account().storedId(email.orElseThrow().id()),
                                    identity.orElseThrow().path("email").asString(),
                                    envelope);
        } catch (MailException failure) {
            throw failure.error() == MailError.OUTCOME_UNKNOWN
                    ? failure.withText("The mail may have left: " + failure.getMessage())
                    : failure;
        }
        ObjectNode sent =
                Ijson.object()
                        .put(
                                "id",
                                "S"
                                        + HexFormat.of()
                                                .toHexDigits(request.server().random().nextLong()))
                        .put("emailId", ObjectIds.of(email.get().id()))
                        .put("threadId", ObjectIds.of(email.get().thread()))
                        .put("sendAt", request.now().toString())
                        .put("undoStatus", "final")
                        .putNull("deliveryStatus");
        Stream.of("dsnBlobIds", "mdnBlobIds").forEach(sent::putArray);
        if (envelope.isEmpty()) {
            Function<String, ObjectNode> address =
                    it -> Ijson.object().put("email", Ijson.clean(it)).putNull("parameters");
            sent.putObject("envelope")
                    .set("mailFrom", address.apply(used.sender()))
                    .set("rcptTo", Ijson.array(used.recipients().stream().map(address)));
        }
        return sent;
    }

    private static MailEnvelope envelope(Given it) {
        it.allow("mailFrom rcptTo");
        return new MailEnvelope(
                address(it.get("mailFrom")),
                it.get("rcptTo").list().stream().map(Submissions::address).toList());
    }

    private static String address(Given it) {
        it.allow("email parameters");
        if (it.find("parameters").stream().flatMap(Given::properties).findAny().isPresent()) {
            throw it.get("parameters").invalid("null, as submissionExtensions is empty");
        }
        return it.get("email").text();
    }
}
