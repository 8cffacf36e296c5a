package io.culver.perf.day;

/**
 * An account of the load.
 *
 * @param name also its address for LMTP
 */
public record Login(String name, String password) {
    @Override
    public String toString() {
        return name;
    }
}
