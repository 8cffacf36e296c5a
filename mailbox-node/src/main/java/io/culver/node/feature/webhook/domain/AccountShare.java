package io.culver.node.feature.webhook.domain;

import io.culver.model.AccountId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One of the equal parts into which a receiver divides its accounts, by their ids. */
public record AccountShare(int number, int count) {
    public static final AccountShare ALL = new AccountShare(1, 1);

    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,3})/([1-9][0-9]{0,3})");

    /** Reads a text such as {@code 2/8}. */
    public static AccountShare parse(String text, int most) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(it ->
                        new AccountShare(
                                Integer.parseInt(it.group(1)), Integer.parseInt(it.group(2))))
                .filter(it -> it.number <= it.count && it.count <= most)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "share: give one of up to " + most + " shares, such as 2/8"));
    }

    public boolean contains(AccountId account) {
        return Math.floorMod(account.value().getLeastSignificantBits(), count) == number - 1;
    }
}
