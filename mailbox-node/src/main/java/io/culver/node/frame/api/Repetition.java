package io.culver.node.frame.api;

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

    /** Only informs the operator. */
    public static Repetition noting(String text) {
        return revoking(text, () -> {});
    }
}
