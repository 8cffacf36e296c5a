package io.culver.jmap.user;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.imap.store.Account;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.MailCall;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.model.email.SetError;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One identity for each address of the account, and those that the user adds. What the user sets is
 * an annotation, which gives no right to send. RFC 8621 §6
 */
public final class Identities {
    private static final String PREFIX = "/private/vendor/culver/identity/";
    private static final String MUTABLE = "name replyTo bcc textSignature htmlSignature";
    private final Account account;
    private final List<String> addresses;
    private final Map<String, ObjectNode> all = new LinkedHashMap<>();
    private final Set<String> stored = new HashSet<>();

    /** Reads them. */
    public Identities(Account account) {
        this.account = account;
        addresses = account.emails().user().addresses();
        addresses.forEach(it -> all.put(idOf(it), identity(idOf(it), it, Ijson.object())));
        new TreeMap<>(account.metadata(Optional.empty()))
                .forEach((name, value) -> {
                    if (name.value().matches(PREFIX + "i[0-9a-f]{12}")) {
                        read(name.value().substring(PREFIX.length()), value);
                    }
                });
    }

    private void read(String id, Octets value) {
        try {
            if (Ijson.read(value.shared()) instanceof ObjectNode it
                    && addresses.contains(it.path("email").asText())) {
                all.put(id, identity(id, it.path("email").asText(), it.without("email")));
                stored.add(id);
            }
        } catch (RequestError | SetError _) {
            // SETMETADATA can store any value.
        }
    }

    private static String idOf(String address) {
        return "i" + FewObjects.hash(address);
    }

    public FewObjects objects() {
        return new FewObjects(List.copyOf(all.values()));
    }

    private static ObjectNode identity(String id, String address, JsonNode values) {
        var given = new Given("the identity", values);
        WrongProperties wrong = new WrongProperties().allow(given, MUTABLE);
        ObjectNode it =
                Ijson.object()
                        .put("id", id)
                        .put("email", address)
                        .put("mayDelete", !id.equals(idOf(address)));
        Stream.of("name", "textSignature", "htmlSignature")
                .forEach(name -> it.put(name, wrong.find(given, name, Given::text).orElse("")));
        Stream.of("replyTo", "bcc")
                .forEach(name ->
                        it.set(
                                name,
                                wrong.find(given, name, Identities::addressList)
                                        .orElse(NullNode.instance)));
        wrong.refuse();
        return it;
    }

    private static JsonNode addressList(Given list) {
        return Ijson.array(
                list.list().stream()
                        .map(it -> {
                            it.allow("name email");
                            return Ijson.object()
                                    .put("name", it.find("name").map(Given::text).orElse(null))
                                    .put("email", it.get("email").text());
                        }));
    }

    JsonNode get(MailCall call) {
        return objects().get(call, "id email mayDelete " + MUTABLE);
    }

    JsonNode set(MailCall call) {
        FewObjects before = objects();
        SetCall results = before.set(call, "");
        results.createEach(it -> {
            var wrong = new WrongProperties();
            String given = wrong.read(it.get("email"), Given::text).orElse("");
            wrong.refuse();
            String address =
                    addresses.stream()
                            .filter(given::equalsIgnoreCase)
                            .findAny()
                            .orElseThrow(() ->
                                    new SetError(
                                            "forbiddenFrom", "This is no address of the account"));
            return PatchObject.differing(
                    store(
                            identity(
                                    idOf(
                                            String.valueOf(
                                                    call.request().server().random().nextLong())),
                                    address,
                                    it.json().<ObjectNode>deepCopy().without("email"))),
                    it.json());
        });
        results.updateEach((id, patch) -> {
            ObjectNode old = objects().find(id).orElseThrow(SetError::notFound);
            var _ =
                    store(
                            identity(
                                    id,
                                    old.path("email").asText(),
                                    old.deepCopy()
                                            .retain(MUTABLE.split(" ", -1))
                                            .setAll(patch.differences(old))));
            return Ijson.object();
        });
        results.destroyEach(id -> {
            if (!objects().find(id).orElseThrow(SetError::notFound).path("mayDelete").asBoolean()) {
                throw SetError.forbidden("Each address keeps its first identity");
            }
            write(id, Optional.empty());
            all.remove(id);
        });
        return call.changed(Optional.of(before.state()), objects().state(), results);
    }

    private ObjectNode store(ObjectNode identity) {
        String id = identity.path("id").asText();
        if (!stored.contains(id) && stored.size() >= JmapLimits.IDENTITIES) {
            throw new SetError(
                    "overQuota", "An account can store " + JmapLimits.IDENTITIES + " identities");
        }
        write(
                id,
                Optional.of(
                        Octets.wrap(
                                Ijson.write(
                                        identity.deepCopy().without(List.of("id", "mayDelete"))))));
        stored.add(id);
        all.put(id, identity);
        return identity;
    }

    private void write(String id, Optional<Octets> value) {
        account.setMetadata(Optional.empty(), Map.of(new AnnotationName(PREFIX + id), value));
    }
}
