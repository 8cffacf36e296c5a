package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.model.QuotaResource;
import io.culver.node.admin.account.QuotaAmount;
import java.util.Optional;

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

    /** As {@link #changed}, for an amount of storage. */
    static Optional<QuotaAmount> changedSize(Form form, String field, String ifEmpty) {
        return changed(form, field, ifEmpty).map(it -> requireUnit(field, it));
    }

    /** Rejects a small number without a unit: it would count bytes, and stop all mail. */
    static QuotaAmount requireUnit(String field, QuotaAmount size) {
        if (size.value().matches("[0-9]+") && size.doubt(QuotaResource.STORAGE).isPresent()) {
            throw Failure.in(field, "account.quota.no-unit").refusal();
        }
        return size;
    }

    /** Absent if the field is unchanged, or if the form lacks it. */
    static Optional<QuotaAmount> changed(Form form, String field, String ifEmpty) {
        return form.changed(field)
                .map(_ -> form.typed(field, QuotaAmount::new).orElse(new QuotaAmount(ifEmpty)));
    }

    /**
     * Mail is refused before the last octet is used, so less than a hundredth counts as no room.
     */
    public static boolean isFull(long used, Optional<Long> limit) {
        return limit.filter(it -> used >= it - it / 100).isPresent();
    }
}
