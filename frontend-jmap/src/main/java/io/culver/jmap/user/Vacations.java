package io.culver.jmap.user;

import io.culver.imap.store.UserServices;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.PatchObject;
import io.culver.jmap.core.SetCall;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.mail.MailCall;
import io.culver.model.email.HashedState;
import io.culver.model.email.SetError;
import io.culver.model.email.VacationResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The capability for the vacation response. An account has exactly one, which the console calls the
 * absence note. RFC 8621 §8
 */
public final class Vacations {
    public static final String CAPABILITY = "urn:ietf:params:jmap:vacationresponse";
    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of("VacationResponse/get", Vacations::get, "VacationResponse/set", Vacations::set);

    /** The properties that a client may change: all but the id. */
    private static final String MUTABLE = "isEnabled fromDate toDate subject textBody htmlBody";

    private Vacations() {}

    public static FewObjects of(UserServices user) {
        VacationResponse vacation = user.vacation();
        return new FewObjects(List.of(json(vacation)), HashedState.of(vacation));
    }

    private static ObjectNode json(VacationResponse vacation) {
        return Ijson.object()
                .put("id", "singleton")
                .put("isEnabled", vacation.isOn())
                .put("fromDate", vacation.from().map(Instant::toString).orElse(null))
                .put("toDate", vacation.until().map(Instant::toString).orElse(null))
                .set("subject", textOrNull(vacation.subject()))
                .set("textBody", textOrNull(vacation.text()))
                .set("htmlBody", textOrNull(vacation.html()));
    }

    private static JsonNode textOrNull(String text) {
        return Ijson.text(text.isEmpty() ? Optional.empty() : Optional.of(text));
    }

    private static JsonNode get(MailCall call) {
        return of(call.request().user()).get(call, "id " + MUTABLE);
    }

    private static JsonNode set(MailCall call) {
        UserServices user = call.request().user();
        FewObjects before = of(user);
        SetCall results = before.set(call, "");
        var singleton = new SetError("singleton", "An account has exactly one vacation response");
        results.createEach(_ -> {
            throw singleton;
        });
        results.updateEach((id, patch) -> {
            ObjectNode old = before.find(id).orElseThrow(SetError::notFound);
            ObjectNode changes = patch.differences(old);
            var wanted = new Given(id, old.deepCopy().setAll(changes));
            VacationResponse stored = user.setVacation(parse(wanted, new Given(id, changes)));
            // The response has what the server has stored otherwise than wanted. RFC 8620 §5.3
            return PatchObject.differing(json(stored), wanted.json());
        });
        results.destroyEach(id -> {
            throw before.find(id).isPresent() ? singleton : SetError.notFound();
        });
        return call.changed(Optional.of(before.state()), of(user).state(), results);
    }

    /** Fails with one error that names all properties that are invalid, or must not change. */
    private static VacationResponse parse(Given wanted, Given changes) {
        WrongProperties wrong = new WrongProperties().allow(changes, MUTABLE);
        var vacation =
                new VacationResponse(
                        wrong.read(wanted.get("isEnabled"), Given::bool).orElse(false),
                        wrong.find(wanted, "subject", Given::text).orElse(""),
                        wrong.find(wanted, "textBody", Given::text).orElse(""),
                        wrong.find(wanted, "htmlBody", Given::text).orElse(""),
                        wrong.find(wanted, "fromDate", Given::utcDate),
                        wrong.find(wanted, "toDate", Given::utcDate));
        wrong.refuse();
        return vacation;
    }
}
