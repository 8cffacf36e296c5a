package io.culver.model.sieve;

import java.util.stream.Stream;

/**
 * What scripts may need of an account, judged by their words.
 *
 * @param mailboxes the list of its mailboxes
 * @param scripts all its scripts, which they may include
 */
public record AccountNeeds(boolean mailboxes, boolean scripts) {
    public static final AccountNeeds NONE = new AccountNeeds(false, false);

    /**
     * Adds the needs of a script. {@code require} has to name the extensions that test mailboxes,
     * and only a name with {@code &} can be in modified UTF-7.
     */
    public AccountNeeds and(String script) {
        return new AccountNeeds(
                mailboxes || Stream.of("mailbox", "special-use", "&").anyMatch(script::contains),
                scripts || script.contains("include"));
    }
}
