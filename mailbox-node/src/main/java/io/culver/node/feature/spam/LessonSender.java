package io.culver.node.feature.spam;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends single lessons to the filter, and counts their outcomes. Thread-safe. */
final class LessonSender {
    private static final Logger log = LoggerFactory.getLogger(LessonSender.class);

    private final SpamFilter filter;
    private final ReadContents contents;
    private final FilterHealth health;
    private final Clock clock;
    private final MeterRegistry meters;
    private final Cache<AccountId, FailingLesson> failures =
            Caffeine.newBuilder()
                    .maximumSize(ReceiverLimits.WAITING_ACCOUNTS)
                    .executor(Runnable::run)
                    .build();
    private volatile boolean isClosed;

    LessonSender(SpamFilter filter, ReadContents contents, Clock clock, MeterRegistry meters) {
        this.filter = filter;
        this.contents = contents;
        this.clock = Clocks.monotonic(clock);
        this.meters = meters;
        health = new FilterHealth(clock, meters);
    }

    /**
     * Sends a lesson. Returns false if it must be sent again, and fails if the store does.
     *
     * @param other sent if the lesson has failed for long, to see whether its message is the cause.
     *     It is sent again in its turn.
     */
    boolean send(AccountId account, Lesson lesson, Supplier<Lesson> other) {
        if (trySend(account, lesson)) {
            failures.invalidate(account);
            return true;
        }
        Instant now = clock.instant();
        FailingLesson failing = failures.getIfPresent(account);
        if (failing == null || !failing.is(lesson)) {
            failing = new FailingLesson(lesson, now);
            failures.put(account, failing);
        }
        failing.failed(now, health.accepted());
        if (failing.isHopeless()) {
            count(lesson, "skipped");
            log.atWarn()
                    .addKeyValue("id", id(account, lesson))
                    .log("Spam filter fails at one message and learns others; it is skipped");
            return true;
        }
        if (failing.isSuspect(now)) {
            Lesson probe = other.get();
            if (!probe.email().equals(lesson.email())) {
                var _ = trySend(account, probe);
            }
        }
        return false;
    }

    private boolean trySend(AccountId account, Lesson lesson) {
        if (isClosed) {
            return false;
        }
        try {
            count(lesson, learn(account, lesson).name().toLowerCase(Locale.ROOT));
            health.answered();
            return true;
        } catch (IOException failure) {
            if (!isClosed) {
                health.failed(id(account, lesson), failure);
            }
            return false;
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE, MailError.CORRUPTION);
            count(lesson, "unreadable");
            log.atWarn()
                    .addKeyValue("id", id(account, lesson))
                    .addKeyValue("reason", failure.getMessage())
                    .log("Message for the spam filter is damaged or gone; it is skipped");
            return true;
        }
    }

    private SpamFilter.Outcome learn(AccountId account, Lesson lesson) throws IOException {
        var message = new MessageStream(contents, account, lesson);
        try {
            return filter.learn(lesson.verdict(), id(account, lesson), lesson.size(), message);
        } catch (IOException failure) {
            message.requireIntact();
            throw failure;
        }
    }

    /** The account's id and the EMAILID, which copies of a message share. RFC 8474 §5.1 */
    private static String id(AccountId account, Lesson lesson) {
        return account + "-M" + lesson.email().value();
    }

    private void count(Lesson lesson, String outcome) {
        meters.counter(
                        "culver_spam_lessons_total",
                        "verdict",
                        lesson.verdict().word(),
                        "outcome",
                        outcome)
                .increment();
    }

    /** How long to wait after a lesson has failed. */
    Duration pause() {
        return health.pause();
    }

    /** Ends the lessons that are being sent, and lets all further ones fail. */
    void close() {
        isClosed = true;
        filter.close();
    }
}
