package io.culver.perf.day;

/**
 * The outcome of the deliveries that were acknowledged.
 *
 * @param missing those that are not in their INBOX
 * @param unnoticed those that are, but of which no phone of the account was notified
 * @param unchecked those whose INBOX could not be read
 */
public record Deliveries(long acknowledged, long missing, long unnoticed, long unchecked) {
    public static final Deliveries NONE = new Deliveries(0, 0, 0, 0);

    public boolean areComplete() {
        return missing + unnoticed + unchecked == 0;
    }

    public Deliveries plus(Deliveries other) {
        return new Deliveries(
                acknowledged + other.acknowledged,
                missing + other.missing,
                unnoticed + other.unnoticed,
                unchecked + other.unchecked);
    }
}
