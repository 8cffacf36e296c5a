package io.culver.jmap;

import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.user.FewObjects;
import io.culver.jmap.user.Identities;
import io.culver.jmap.user.Quotas;
import io.culver.jmap.user.SieveScripts;
import io.culver.jmap.user.Vacations;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The states of quotas, identities and the vacation response, as one event stream has sent them.
 * RFC 8620 §7.1, RFC 9425 §6
 */
final class PersonalStates {
    private static final String NONE = FewObjects.NONE.state();
    private final SharedLogin login;
    private final Predicate<String> isWanted;
    private final Map<String, String> sent = new HashMap<>();

    PersonalStates(SharedLogin login, Predicate<String> isWanted) {
        this.login = login;
        this.isWanted = isWanted;
    }

    /** After a change of the account, passes on each type that may have a new state. */
    void read(boolean mayHaveSettings, BiConsumer<String, String> news) {
        Map<String, Supplier<FewObjects>> types = new HashMap<>();
        if (mayHaveSettings || !NONE.equals(sent.get("Quota"))) {
            types.put("Quota", () -> Quotas.of(login.own()));
        }
        if (mayHaveSettings) {
            types.put("Identity", () -> new Identities(login.own()).objects());
        }
        if (mayHaveSettings && login.offers().hasRelay()) {
            types.put("VacationResponse", () -> Vacations.of(login.own().emails().user()));
        }
        if (mayHaveSettings) {
            types.put("SieveScript", () -> SieveScripts.of(login.own().emails().user().scripts()));
        }
        types.keySet().removeIf(isWanted.negate());
        types.forEach((type, objects) -> {
            String state = objects.get().state();
            String before = sent.put(type, state);
            if (before == null ? mayHaveSettings || !state.equals(NONE) : !state.equals(before)) {
                news.accept(type, state);
            }
        });
    }
}
