package io.culver.model.sieve;

import java.util.Locale;

/**
 * The Sieve scripts for all users that the operator has stored. An empty text stands for none.
 *
 * @param version another one after each change; empty if no script is stored
 */
public record GlobalScripts(String version, String before, String after) {
    public static final GlobalScripts NONE = new GlobalScripts("", "", "");

    /** When a script runs: before or after the user's own. */
    public enum Place {
        BEFORE,
        AFTER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public String at(Place place) {
        return switch (place) {
            case BEFORE -> before;
            case AFTER -> after;
        };
    }
}
