package io.culver.jmap.user;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.imap.store.Account;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.MailCall;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.email.HashedState;
import io.culver.model.email.SenderIdentity;
import io.culver.model.email.SetError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** The methods on {@link SenderIdentity}. RFC 8621 §6 */
public final class Identities {
    private static final String MUTABLE = "name replyTo bcc textSignature htmlSignature";
    private final Account account;
    private final List<String> addresses;
    private final Map<String, SenderIdentity> all;

    /** Reads all of a user. */
    public Identities(Account account) {
        this(account, account.id());
    }

    /** Reads those for one of the user's accounts. What they set is always stored in their own. */
    Identities(Account account, AccountId in) {
        this.account = account;
        addresses = account.emails().user().addresses(in);
        all =
                SenderIdentity.all(
                        addresses,
                        account.metadata(Optional.empty()),
                        it -> read(it).path("email").asString(""));
    }

    /** SETMETADATA can store any value. */
    private static ObjectNode read(Octets value) {
        try {
            return Ijson.read(value.shared()) instanceof ObjectNode it ? it : Ijson.object();
        } catch (RequestError _) {
            return Ijson.object();
        }
    }

    private static ObjectNode json(SenderIdentity it) {
        try {
            return identity(it.id(), it.address(), read(it.stored()).without("email"));
        } catch (SetError _) {
            return identity(it.id(), it.address(), Ijson.object());
        }
    }

    public FewObjects objects() {
        return new FewObjects(
                all.values().stream().map(Identities::json).toList(), HashedState.of(all.values()));
    }

    private ObjectNode find(String id) {
        return json(Optional.ofNullable(all.get(id)).orElseThrow(SetError::notFound));
    }

    private static ObjectNode identity(String id, String address, JsonNode values) {
        var given = new Given("the identity", values);
        WrongProperties wrong = new WrongProperties().allow(given, MUTABLE);
        ObjectNode it =
                Ijson.object()
                        .put("id", id)
                        .put("email", address)
                        .put("mayDelete", !id.equals(SenderIdentity.idOf(address)));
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
            String address = addressFor(given);
            return PatchObject.differing(
                    store(
                            identity(
                                    SenderIdentity.idOf(
                                            String.valueOf(
                                                    call.request().server().random().nextLong())),
                                    address,
                                    it.json().asObject().deepCopy().without("email"))),
                    it.json());
        });
        results.updateEach((id, patch) -> {
            ObjectNode old = find(id);
            store(
                    identity(
                            id,
                            old.path("email").asString(),
                            old.deepCopy()
                                    .retain(MUTABLE.split(" ", -1))
                                    .setAll(patch.differences(old))));
            return Ijson.object();
        });
        results.destroyEach(id -> {
            if (!find(id).path("mayDelete").asBoolean()) {
                throw SetError.forbidden("Each address keeps its first identity");
            }
            write(id, Optional.empty());
            all.remove(id);
        });
        return call.changed(Optional.of(before.state()), objects().state(), results);
    }

    private String addressFor(String given) {
        if (addresses.stream().noneMatch(it -> SenderIdentity.isFormOf(given, it))) {
            throw new SetError("forbiddenFrom", "This is no address of the account");
        }
        return addresses.stream().filter(given::equalsIgnoreCase).findAny().orElse(given);
    }

    @CanIgnoreReturnValue
    private ObjectNode store(ObjectNode identity) {
        String id = identity.path("id").asString();
        if (all.values().stream()
                        .filter(it -> it.stored().size() > 0 && !it.id().equals(id))
                        .count()
                >= JmapLimits.IDENTITIES) {
            throw new SetError(
                    "overQuota", "An account can store " + JmapLimits.IDENTITIES + " identities");
        }
        Octets stored =
                Octets.wrap(Ijson.write(identity.deepCopy().without(List.of("id", "mayDelete"))));
        write(id, Optional.of(stored));
        all.put(id, new SenderIdentity(id, identity.path("email").asString(), stored));
        return identity;
    }

    private void write(String id, Optional<Octets> value) {
        account.setMetadata(Optional.empty(), Map.of(SenderIdentity.annotationOf(id), value));
    }
}
