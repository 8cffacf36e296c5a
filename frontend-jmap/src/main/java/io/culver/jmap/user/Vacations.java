package io.culver.jmap.user;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.function.UnaryOperator;

/** The capability for the vacation response, which is the console's absence note. RFC 8621 §8 */
public final class Vacations {
    public static final String CAPABILITY = "urn:ietf:params:jmap:vacationresponse";
    private static final String MUTABLE = "isEnabled fromDate toDate subject textBody htmlBody";
    public static final Map<String, Function<MailCall, JsonNode>> METHODS =
            Map.of(
                    "VacationResponse/get",
                    it -> of(it.request().user()).get(it, "id " + MUTABLE),
                    "VacationResponse/set",
                    Vacations::set);

    private Vacations() {}

    public static FewObjects of(UserServices user) {
        VacationResponse it = user.vacation();
        return new FewObjects(List.of(json(it)), HashedState.of(it));
    }

    private static ObjectNode json(VacationResponse it) {
        Function<String, JsonNode> text =
                value -> Ijson.text(Optional.of(value).filter(given -> !given.isEmpty()));
        return Ijson.object()
                .put("id", "singleton")
                .put("isEnabled", it.isOn())
                .put("fromDate", it.from().map(Instant::toString).orElse(null))
                .put("toDate", it.until().map(Instant::toString).orElse(null))
                .<ObjectNode>set("subject", text.apply(it.subject()))
                .<ObjectNode>set("textBody", text.apply(it.text()))
                .set("htmlBody", text.apply(it.html()));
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
            ObjectNode changed = patch.differences(old);
            WrongProperties wrong = new WrongProperties().allow(new Given(id, changed), MUTABLE);
            var it = new Given(id, old.deepCopy().setAll(changed));
            UnaryOperator<String> text = name -> wrong.find(it, name, Given::text).orElse("");
            var note =
                    new VacationResponse(
                            wrong.read(it.get("isEnabled"), Given::bool).orElse(false),
                            text.apply("subject"),
                            text.apply("textBody"),
                            text.apply("htmlBody"),
                            wrong.find(it, "fromDate", Given::utcDate),
                            wrong.find(it, "toDate", Given::utcDate));
            wrong.refuse();
            return PatchObject.differing(json(user.setVacation(note)), it.json());
        });
        results.destroyEach(id -> {
            throw before.find(id).isPresent() ? singleton : SetError.notFound();
        });
        return call.changed(Optional.of(before.state()), of(user).state(), results);
    }
}
