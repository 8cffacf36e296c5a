package io.culver.node.frame.api;

import io.culver.model.MailError;
import io.culver.model.MailException;

/**
 * A change that a later record has, and a restored one lacks.
 *
 * @param text what the action does, for the operator
 * @param action can be repeated
 * @param isGrant whether it takes a later credential, and so gives access
 */
public record Repetition(String text, Runnable action, boolean isGrant) {

    public static Repetition revoking(String text, Runnable action) {
        return new Repetition(text, action, false);
    }

    public static Repetition granting(String text, Runnable action) {
        return new Repetition(text, action, true);
    }

    /** For an action whose compare-and-set has lost. */
    public static MailException overtaken() {
        return new MailException(
                MailError.UNAVAILABLE, "An account was changed meanwhile: repeat the command");
    }

    /** Only informs the operator. */
    public static Repetition noting(String text) {
        return revoking(text, () -> {});
    }
}
