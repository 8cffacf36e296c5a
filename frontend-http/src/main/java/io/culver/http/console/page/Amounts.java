package io.culver.http.console.page;

/** Limits in the fields of forms. */
public final class Amounts {
    private static final String UNITS = "KMGT";

    private Amounts() {}

    /** A size in the largest unit that loses nothing. */
    public static String size(long octets) {
        int unit =
                octets == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(octets) / 10, UNITS.length());
        return unit == 0
                ? String.valueOf(octets)
                : (octets >> (10 * unit)) + UNITS.substring(unit - 1, unit);
    }
}
