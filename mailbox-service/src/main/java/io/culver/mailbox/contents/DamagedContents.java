package io.culver.mailbox.contents;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports damaged contents in the log and as a metric, without repeating recent ones. The account
 * stays usable: its other contents are not affected.
 */
public final class DamagedContents {
    private static final Logger log = LoggerFactory.getLogger(DamagedContents.class);

    private record Key(AccountId account, EmailId email) {}

    /** Contents that were reported. A client may request the same one repeatedly. */
    private final Cache<Key, Boolean> reported =
            Caffeine.newBuilder().maximumSize(MailboxLimits.DAMAGED_CONTENTS).build();

    private final Counter found;

    public DamagedContents(MeterRegistry meters) {
        found =
                Counter.builder("culver_content_damages_total")
                        .description("Contents of which damage was found")
                        .register(meters);
    }

    /** Reports a content, unless it was reported recently. */
    public void report(AccountId account, EmailId email) {
        if (reported.asMap().putIfAbsent(new Key(account, email), true) == null) {
            found.increment();
            log.atError()
                    .addKeyValue("account", account)
                    .addKeyValue("email", email.value())
                    .log("A message's content is damaged");
        }
    }

    /** The refusal for reading a damaged content. */
    public static MailException refusal() {
        return new MailException(MailError.CORRUPTION, "The stored message is damaged");
    }

    /** Runs a step that reads this content, and reports the content if it is damaged. */
    void watch(AccountId account, EmailId email, Runnable step) {
        try {
            step.run();
        } catch (MailException failure) {
            if (failure.error() == MailError.CORRUPTION) {
                report(account, email);
            }
            throw failure;
        }
    }
}
