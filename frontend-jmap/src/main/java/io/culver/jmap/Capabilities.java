package io.culver.jmap;

import io.culver.jmap.core.Given;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.mail.ApiRequest;
import io.culver.jmap.mail.BlobMethods;
import io.culver.jmap.mail.MailCall;
import io.culver.jmap.mail.MailMethods;
import io.culver.jmap.user.PushMethods;
import io.culver.jmap.user.Quotas;
import io.culver.jmap.user.SieveScripts;
import io.culver.jmap.user.Submissions;
import io.culver.jmap.user.Vacations;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The methods that one request can call. */
final class Capabilities {
    private Capabilities() {}

    /**
     * Those of the user's own account only. Submission is offered even without a relay, as some
     * programs name it in each request.
     */
    static Map<String, Map<String, Function<MailCall, JsonNode>>> personal(SharedLogin login) {
        return login.offers().hasRelay()
                ? Map.of(
                        Quotas.CAPABILITY,
                        Quotas.METHODS,
                        Submissions.CAPABILITY,
                        Submissions.METHODS,
                        Vacations.CAPABILITY,
                        Vacations.METHODS)
                : Map.of(
                        Quotas.CAPABILITY,
                        Quotas.METHODS,
                        Submissions.CAPABILITY,
                        Submissions.METHODS);
    }

    static Map<String, Map<String, Function<Given, JsonNode>>> of(ApiRequest request) {
        Map<String, Map<String, Function<Given, JsonNode>>> all = new HashMap<>();
        var pushes = new PushMethods(request);
        all.put(
                SessionResource.CORE,
                Map.of(
                        "Core/echo",
                        Given::json,
                        "Blob/copy",
                        it -> BlobMethods.copy(request.call(it)),
                        "PushSubscription/get",
                        pushes::get,
                        "PushSubscription/set",
                        pushes::set));
        all.put(PushMethods.VAPID, Map.of());
        all.put(SieveScripts.CAPABILITY, bound(SieveScripts.METHODS, request::ownCall));
        all.put(MailMethods.CAPABILITY, bound(MailMethods.METHODS, request::call));
        personal(request.login())
                .forEach((name, methods) -> all.put(name, bound(methods, request::ownCall)));
        all.replace(Submissions.CAPABILITY, bound(Submissions.METHODS, request::sendingCall));
        return all;
    }

    private static Map<String, Function<Given, JsonNode>> bound(
            Map<String, Function<MailCall, JsonNode>> methods, Function<Given, MailCall> calls) {
        return methods.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> calls.andThen(it.getValue())));
    }
}
