package io.culver.node.frame.api;

/** An operation whose command asks on the terminal for its argument {@code password}. */
public interface AsksForPassword {
    /** Whether this call needs a new password, and has none. */
    boolean lacksPassword();
}
