package io.culver.operations.account;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.operations.api.TextValue;
import io.culver.operations.api.WrongUsage;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A limit as it is given: {@code 20G}, {@code 50000}, {@code unlimited} or {@code default}. */
public record QuotaAmount(String value) implements TextValue {
    public static final String STORAGE =
            "The size of all mail: such as 500M or 20G, unlimited, or default.";
    public static final String MESSAGES =
            "The number of messages: such as 50000, unlimited, or default.";
    public static final String MAILBOXES =
            "The number of mailboxes: such as 500, unlimited, or default.";

    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,15})([KMGT]?)");
    private static final String UNITS = "KMGT";

    public QuotaAmount {
        var _ = parse(value, true);
    }

    /**
     * The setting for a resource.
     *
     * @throws WrongUsage if it has a unit, and is not for storage
     */
    public QuotaSetting of(QuotaResource resource) {
        return parse(value, resource == QuotaResource.STORAGE);
    }

    /** The settings of those resources that have an amount. Fails as {@link #of}. */
    public static Map<QuotaResource, QuotaSetting> settings(
            Optional<QuotaAmount> storage,
            Optional<QuotaAmount> messages,
            Optional<QuotaAmount> mailboxes) {
        Map<QuotaResource, QuotaSetting> settings = new EnumMap<>(QuotaResource.class);
        Map.of(
                        QuotaResource.STORAGE,
                        storage,
                        QuotaResource.MESSAGE,
                        messages,
                        QuotaResource.MAILBOX,
                        mailboxes)
                .forEach((resource, amount) ->
                        amount.ifPresent(it -> settings.put(resource, it.of(resource))));
        return settings;
    }

    private static QuotaSetting parse(String text, boolean allowsUnit) {
        if (text.equals("default")) {
            return new QuotaSetting.Standard();
        }
        if (text.equals("unlimited")) {
            return new QuotaSetting.Unlimited();
        }
        Matcher amount = AMOUNT.matcher(text.toUpperCase(Locale.ROOT));
        boolean hasUnit = amount.matches() && !amount.group(2).isEmpty();
        if (!amount.matches() || (hasUnit && !allowsUnit)) {
            throw invalid(text);
        }
        long unit = hasUnit ? 1L << (10 * (UNITS.indexOf(amount.group(2)) + 1)) : 1;
        try {
            return new QuotaSetting.AtMost(
                    Math.multiplyExact(Long.parseLong(amount.group(1)), unit));
        } catch (ArithmeticException _) {
            throw new WrongUsage("limit is too large: " + text);
        }
    }

    /** The error for a text that is no limit. */
    public static WrongUsage invalid(String text) {
        return new WrongUsage(
                "not a limit: "
                        + text
                        + " (give a number, for storage with K, M, G or T, or unlimited)");
    }
}
