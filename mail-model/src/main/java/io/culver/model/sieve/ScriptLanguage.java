package io.culver.model.sieve;

import java.util.Optional;
import java.util.Set;

/** The language of scripts, as the interpreter that filters mail knows it. */
public interface ScriptLanguage {
    /** The extensions that scripts may require. */
    Set<String> extensions();

    /** The schemes of the URIs to which scripts can send notifications. RFC 5435 §3.2 */
    Set<String> notifyMethods();

    /** To how many addresses a script can redirect a message. */
    int redirects();

    /** The first error of a script, with its position; empty if it has none. */
    Optional<String> error(String script);

    /** Why a script without errors will fail for some messages, as far as its text shows. */
    Optional<String> failureAtDelivery(String script);
}
