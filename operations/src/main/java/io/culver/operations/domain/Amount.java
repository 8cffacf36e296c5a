package io.culver.operations.domain;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.operations.api.TextValue;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A limit as it is written: {@code 20G}, {@code 50000}, {@code unlimited} or {@code default}. */
public record Amount(String value) implements TextValue {
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,15})([KMGT]?)");

    /** Fails with {@code INVALID}. */
    QuotaSetting of(QuotaResource resource) {
        Matcher amount = AMOUNT.matcher(value.toUpperCase(Locale.ROOT));
        if (amount.matches() && (amount.group(2).isEmpty() || resource == QuotaResource.STORAGE)) {
            int shift = amount.group(2).isEmpty() ? 0 : 10 * ("KMGT".indexOf(amount.group(2)) + 1);
            long number = Long.parseLong(amount.group(1));
            if (number <= Long.MAX_VALUE >> shift) {
                return new QuotaSetting.AtMost(number << shift);
            }
        }
        return switch (value) {
            case "default" -> new QuotaSetting.Standard();
            case "unlimited" -> new QuotaSetting.Unlimited();
            default -> throw new MailException(MailError.INVALID, "not a limit: " + value);
        };
    }
}
