package io.culver.model;

/**
 * The version of Culver that a process runs.
 *
 * @param number such as {@code 0.4.0}
 * @param commit the abbreviated id of the commit that was built, with {@code -dirty} if files were
 *     changed; {@code unknown} if the sources had no repository
 */
public record Version(String number, String commit) {
    @Override
    public String toString() {
        return number + " (commit " + commit + ")";
    }
}
