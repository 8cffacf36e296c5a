package io.culver.http.console.page;

import io.culver.model.QuotaResource;
import io.culver.operations.account.QuotaAmount;

/** Limits in the fields of forms. */
public final class Amounts {
    private static final String UNITS = "KMGT";

    private Amounts() {}

    /** Also takes {@code 20 GB} and {@code 20 GiB}, as people write them. */
    static QuotaAmount parse(String text) {
        var amount =
                new QuotaAmount(text.replaceFirst("(?i)^(\\d+)\\h*([" + UNITS + "])i?B?$", "$1$2"));
        var _ = amount.of(QuotaResource.STORAGE);
        return amount;
    }

    /** A size in the largest unit that loses nothing. */
    public static String size(long octets) {
        int unit =
                octets == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(octets) / 10, UNITS.length());
        return unit == 0
                ? String.valueOf(octets)
                : (octets >> (10 * unit)) + UNITS.substring(unit - 1, unit);
    }
}
