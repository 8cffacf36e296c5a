package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in the log or the alarms of an account, up to which a receiver has handled events. */
public record Receipt(AccountId account, boolean isOfAlarms, LogPosition position) {
    private static final Pattern TEXT =
            Pattern.compile("([0-9a-f-]{36})\\.([la])\\.([0-9]{1,19})\\.([0-9]{1,18})");

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    public static Receipt parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a receipt");
        }
        return new Receipt(
                new AccountId(UUID.fromString(parts.group(1))),
                parts.group(2).equals("a"),
                new LogPosition(
                        new ModSeq(Long.parseLong(parts.group(3))),
                        Long.parseLong(parts.group(4))));
    }

    @Override
    public String toString() {
        return account
                + (isOfAlarms ? ".a." : ".l.")
                + position.known().value()
                + "."
                + position.part();
    }
}
