package io.culver.node.admin.login;

import io.culver.accounts.history.Countries;
import io.culver.model.login.LoginClient;
import io.culver.model.login.PastLogins;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Logins of a day that are alike, or failed attempts.
 *
 * @param failure why they failed; absent if they succeeded
 * @param credential {@code password}, {@code token}, {@code certificate}, the id of an app
 *     password, or {@code by-} and the id of an account that acts for others; empty if they failed
 * @param appPassword the name of that app password, unless it was revoked
 * @param country its code of ISO 3166-1, if the node has a database that knows the address
 * @param sending whether they were at an MTA
 * @param tls its version; empty without TLS
 * @param program as the client names itself; may be empty
 */
public record Logins(
        Instant first,
        Instant last,
        long count,
        Optional<String> failure,
        String credential,
        Optional<String> appPassword,
        String address,
        Optional<String> country,
        String mechanism,
        boolean sending,
        String tls,
        String program) {

    /**
     * @param names of app passwords, by their ids
     */
    static Logins of(PastLogins past, Map<String, String> names, Countries countries) {
        LoginClient client = past.client();
        return new Logins(
                past.first(),
                past.last(),
                past.count(),
                Optional.of(past.failure()).filter(_ -> !past.isSuccess()),
                past.credential(),
                Optional.ofNullable(names.get(past.credential())),
                client.address().getHostAddress(),
                countries.of(client.address()),
                client.mechanism(),
                client.isSending(),
                client.tls(),
                client.program());
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("first", first);
        fields.put("last", last);
        fields.put("count", count);
        fields.put("outcome", failure.isEmpty() ? "success" : "failure");
        fields.put("reason", failure.orElse(""));
        fields.put("credential", appPassword.orElse(credential));
        fields.put("address", address);
        fields.put("mechanism", mechanism);
        fields.put("sending", sending);
        fields.put("tls", tls);
        fields.put("program", program);
        return fields;
    }

    /** Replaces control characters: the program's name must not control the terminal. */
    String line() {
        String result = failure.orElse("logged in with " + appPassword.orElse(credential));
        return String.join(
                        "  ",
                        last.toString(),
                        result + (count > 1 ? " ×" + count : ""),
                        address,
                        mechanism + (sending ? " for sending" : ""),
                        tls.isEmpty() ? "no TLS" : tls,
                        program)
                .replaceAll("\\p{Cc}", "?")
                .strip();
    }
}
