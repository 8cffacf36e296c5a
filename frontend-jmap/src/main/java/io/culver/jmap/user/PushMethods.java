package io.culver.jmap.user;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.ApiRequest;
import io.culver.jmap.mail.MailCall;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code PushSubscription/get} and {@code /set}, which have neither an account nor a state. RFC
 * 8620 §7.2
 */
public record PushMethods(ApiRequest request) {
    public static final String VAPID = "urn:ietf:params:jmap:webpush-vapid";
    private static final String MUTABLE = "verificationCode expires types";

    private static ObjectNode json(PushSubscription it) {
        return Ijson.object()
                .put("id", it.id())
                .put("deviceClientId", it.device())
                .put("verificationCode", it.code().isEmpty() ? null : it.code())
                .put("expires", it.expires().toString())
                .set(
                        "types",
                        it.types().contains(PushSubscription.ALL)
                                ? NullNode.instance
                                : Ijson.strings(it.types().stream()));
    }

    public JsonNode get(Given arguments) {
        arguments.allow("ids properties");
        if (!Collections.disjoint(arguments.names("properties", "id"), List.of("url", "keys"))) {
            throw new MethodError("forbidden", "url and keys are never returned");
        }
        var call = new MailCall(arguments, request.login().own().emails(), request);
        Set<String> wanted = call.properties("id deviceClientId " + MUTABLE);
        return call.got(
                Ijson.object(),
                request.user().subscriptions().stream().map(it -> json(it).retain(wanted)));
    }

    public JsonNode set(Given arguments) {
        arguments.allow("create update destroy");
        var results = new SetCall(arguments, request.chain());
        results.createEach(it -> {
            WrongProperties wrong =
                    new WrongProperties().allow(it, "deviceClientId url keys " + MUTABLE);
            String url = wrong.read(it.get("url"), Given::text).orElse("");
            PushSubscription.Target target =
                    wrong.find(
                                    it,
                                    "keys",
                                    keys ->
                                            new PushSubscription.Target(
                                                    url,
                                                    key(keys.get("p256dh")),
                                                    key(keys.get("auth"))))
                            .orElse(new PushSubscription.Target(url, "", ""));
            return store(it, wrong, Optional.of(target));
        });
        results.updateEach((id, patch) -> {
            ObjectNode old = json(find(id));
            ObjectNode changed = patch.differences(old);
            return store(
                    new Given(id, old.setAll(changed)),
                    new WrongProperties().allow(new Given(id, changed), MUTABLE),
                    Optional.empty());
        });
        results.destroyEach(id ->
                request.user()
                        .subscribe(
                                new PushSubscription(
                                        id, "", find(id).code(), Instant.EPOCH, List.of()),
                                Optional.empty()));
        return results.response();
    }

    private static String key(Given it) {
        if (it.text().isEmpty()) {
            throw it.invalid("a key");
        }
        return it.text();
    }

    private PushSubscription find(String id) {
        return request.user().subscriptions().stream()
                .filter(it -> it.id().equals(id))
                .findAny()
                .orElseThrow(SetError::notFound);
    }

    private ObjectNode store(
            Given it, WrongProperties wrong, Optional<PushSubscription.Target> target) {
        var terms =
                new PushSubscription(
                        it.json().path("id").asString(""),
                        wrong.read(it.get("deviceClientId"), Given::text).orElse(""),
                        wrong.find(it, "verificationCode", Given::id).orElse(""),
                        wrong.find(it, "expires", Given::utcDate).orElse(Instant.MAX),
                        wrong.find(
                                        it,
                                        "types",
                                        types -> types.list().stream().map(Given::id).toList())
                                .orElse(List.of(PushSubscription.ALL)));
        wrong.refuse();
        return PatchObject.differing(json(request.user().subscribe(terms, target)), it.json());
    }
}
