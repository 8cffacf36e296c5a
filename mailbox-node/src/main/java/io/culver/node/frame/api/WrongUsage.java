package io.culver.node.frame.api;

/**
 * Arguments that do not go together, or a value in the wrong form. Thrown by the constructor of an
 * operation or a {@link TextValue}, it makes the command show its help and end with 2.
 */
public final class WrongUsage extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public WrongUsage(String text) {
        super(text);
    }
}
