package io.culver.node.admin.account;

import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.node.frame.api.Output;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The usage and limits of an account. */
public record AccountQuota(Use storage, Use messages, Use mailboxes) {
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

    /**
     * Of one resource; storage is in octets.
     *
     * @param limit absent if it is unlimited
     */
    public record Use(long used, Optional<Long> limit) {
        private static Use of(Quota quota, QuotaResource resource) {
            return new Use(quota.usage().getOrDefault(resource, 0L), quota.limits().of(resource));
        }

        private String text(Function<Long, String> amount) {
            return amount.apply(used) + " of " + limit.map(amount).orElse("unlimited");
        }

        private Map<String, Long> fields() {
            Map<String, Long> fields = new LinkedHashMap<>();
            fields.put("used", used);
            limit.ifPresent(it -> fields.put("limit", it));
            return fields;
        }
    }

    public static AccountQuota of(Quota quota) {
        return new AccountQuota(
                Use.of(quota, QuotaResource.STORAGE),
                Use.of(quota, QuotaResource.MESSAGE),
                Use.of(quota, QuotaResource.MAILBOX));
    }

    /** Programs read these lines, so only people get units unasked. */
    void print(Output out) {
        out.line(
                "storage: %s%s",
                storage.text(String::valueOf),
                out.hasUnits() ? " (" + storage.text(AccountQuota::size) + ")" : "");
        out.line("message: %s", messages.text(String::valueOf));
        out.line("mailbox: %s", mailboxes.text(String::valueOf));
    }

    /** Adds the fields of {@code --json}. */
    void addTo(Map<String, Object> fields) {
        fields.put("storage", storage.fields());
        fields.put("messages", messages.fields());
        fields.put("mailboxes", mailboxes.fields());
    }

    private static String size(long octets) {
        double amount = octets / 1024.0;
        int unit = 0;
        while (amount >= 1024 && unit < UNITS.size() - 1) {
            amount /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
    }
}
