package io.culver.model.sieve;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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

    /**
     * Why a script without errors will fail for some messages, as far as the texts show.
     *
     * @param own all scripts of its user, by their names
     */
    Optional<String> failureAtDelivery(String script, Map<String, String> own);

    /**
     * What the user should know about a script without errors: it names a sender that is not
     * theirs.
     *
     * @param maySendAs whether the user may send under an address
     */
    Optional<String> warning(String script, Predicate<String> maySendAs);

    /** The names of the server's scripts that a script without errors includes if they exist. */
    List<String> optionalGlobalScripts(String script);

    /** Why a client may not store a script; empty if it may. RFC 5804 §2.6, RFC 9661 §2.2 */
    default Optional<String> refusal(String script) {
        return script.isEmpty() ? Optional.of("The script is empty") : error(script);
    }
}
