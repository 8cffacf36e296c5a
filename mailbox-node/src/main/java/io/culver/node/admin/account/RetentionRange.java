package io.culver.node.admin.account;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The retentions that an administrator of only some domains may set. */
public record RetentionRange(Duration shortest, Duration longest) {
    public static final RetentionRange ANY =
            new RetentionRange(Duration.ZERO, ChronoUnit.FOREVER.getDuration());

    void require(Duration wanted) {
        if (wanted.compareTo(shortest) < 0 || wanted.compareTo(longest) > 0) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "arguments.period: give %sh to %sh; other times need the rights for all domains"
                            .formatted(shortest.toHours(), longest.toHours()));
        }
    }
}
