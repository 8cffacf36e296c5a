package io.culver.node.admin.account;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.frame.api.TextValue;
import io.culver.node.frame.api.WrongUsage;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A limit as it is given: {@code 20G}, {@code 1.5 GB}, {@code 50000}, {@code unlimited} or {@code
 * default}. Units are powers of 1,024.
 */
public record QuotaAmount(String value) implements TextValue.OrNumber {
    public static final String STORAGE =
            "The size of all mail: such as 500M or 20G, unlimited, or default.";
    public static final String MESSAGES =
            "The number of messages: such as 50000, unlimited, or default.";
    public static final String MAILBOXES =
            "The number of mailboxes: such as 500, unlimited, or default.";

    private static final Pattern AMOUNT =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,3})?)\\h*(?:([KMGT])(?:I?B)?|(B))?");
    private static final String UNITS = "KMGT";

    /** A size below this that has no unit was likely meant in another one. */
    private static final long USUAL_OCTETS = 1_000_000;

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
        if (text.equalsIgnoreCase("default")) {
            return new QuotaSetting.Standard();
        }
        if (text.equalsIgnoreCase("unlimited")) {
            return new QuotaSetting.Unlimited();
        }
        Matcher amount = AMOUNT.matcher(text.toUpperCase(Locale.ROOT));
        if (!amount.matches()
                || (!allowsUnit && !isNumber(text))
                || (amount.group(2) == null && text.contains("."))) {
            throw invalid(text);
        }
        long unit = amount.group(2) == null ? 1 : 1L << (10 * (UNITS.indexOf(amount.group(2)) + 1));
        try {
            return new QuotaSetting.AtMost(
                    new BigDecimal(amount.group(1))
                            .multiply(BigDecimal.valueOf(unit))
                            .toBigInteger()
                            .longValueExact());
        } catch (ArithmeticException _) {
            throw new WrongUsage("limit is too large: " + text);
        }
    }

    private static boolean isNumber(String text) {
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /**
     * Why the amount may not be what was meant: other servers take 0 for no limit, and a number for
     * megabytes.
     */
    public Optional<String> doubt(QuotaResource resource) {
        if (!(of(resource) instanceof QuotaSetting.AtMost(var amount))) {
            return Optional.empty();
        }
        if (amount == 0) {
            return Optional.of("the limit 0 lets nothing in: for no limit, write unlimited");
        }
        return resource == QuotaResource.STORAGE && amount < USUAL_OCTETS && isNumber(value)
                ? Optional.of(
                        "the limit %s is in octets: write its unit, as in %sM or %sB"
                                .formatted(value, value, value))
                : Optional.empty();
    }

    /** The doubts about those of these amounts that are given. */
    public static List<String> doubts(
            Optional<QuotaAmount> storage,
            Optional<QuotaAmount> messages,
            Optional<QuotaAmount> mailboxes) {
        return Stream.of(
                        storage.flatMap(it -> it.doubt(QuotaResource.STORAGE)),
                        messages.flatMap(it -> it.doubt(QuotaResource.MESSAGE)),
                        mailboxes.flatMap(it -> it.doubt(QuotaResource.MAILBOX)))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** The error for a text that is no limit. */
    public static WrongUsage invalid(String text) {
        return new WrongUsage(
                "not a limit: "
                        + text
                        + " (give a number, for storage with K, M, G or T, or unlimited)");
    }
}
