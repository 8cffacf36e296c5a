package io.culver.lmtp.session;

import static io.culver.lmtp.limits.LmtpLimits.REASON_LINE;
import static io.culver.lmtp.limits.LmtpLimits.REASON_LINES;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.lmtp.filter.FilterResult;
import io.culver.lmtp.filter.RedirectDeferredException;
import io.culver.lmtp.filter.SieveFilter;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.MailStore;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.MailLines;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds messages to accounts, a limited number at a time for each mailbox node. Thread-safe. */
public final class Deliveries implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Deliveries.class);
    private static final Reply DELIVERED = Reply.ok("2.0.0", "Delivered");

    private final SieveFilter filter;
    private final boolean rejectsOverQuota;
    private final MeterRegistry meters;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(LogFacts.threads());
    private final NodeSlots slots = new NodeSlots(LmtpLimits.DELIVERIES);
    private final MailStore store;

    /**
     * @param rejectsOverQuota whether mail to a full account bounces; otherwise the MTA tries again
     */
    public Deliveries(
            MailStore store, SieveFilter filter, boolean rejectsOverQuota, MeterRegistry meters) {
        this.store = store;
        this.filter = filter;
        this.rejectsOverQuota = rejectsOverQuota;
        this.meters = meters;
    }

    /** Submits a delivery. Its result is that of {@link #deliver(Arrival, long)}. */
    Future<Reply> begin(Arrival mail, long latest) {
        return threads.submit(() -> deliver(mail, latest));
    }

    /**
     * Delivers a message, and returns the reply for the recipient.
     *
     * @param latest the latest {@link System#nanoTime} at which the delivery may begin
     */
    Reply deliver(Arrival mail, long latest) {
        Runnable leaveSlot = slots.acquire(store.nodeOf(mail.recipient().account()));
        try {
            if (System.nanoTime() - latest > 0) {
                countRefused(Reply.UNAVAILABLE);
                return Reply.UNAVAILABLE;
            }
            return deliver(mail, leaveSlot);
        } finally {
            leaveSlot.run();
        }
    }

    private Reply deliver(Arrival mail, Runnable leaveSlot) {
        Timer.Sample time = Timer.start(meters);
        Reply reply;
        try {
            reply = storeOrFilter(mail, leaveSlot);
        } catch (MailException refusal) {
            reply = reply(refusal, mail);
        } catch (RedirectDeferredException deferred) {
            reply = new Reply(451, "4.4.1", "The relay is unavailable; try again later");
        } catch (RuntimeException fault) {
            log.atWarn()
                    .addKeyValue(LogFacts.ACCOUNT, mail.recipient().account())
                    .setCause(fault)
                    .log("Message not delivered because of a fault; the MTA sends it again");
            reply = Reply.UNAVAILABLE;
        }
        time.stop(count(reply));
        return reply;
    }

    /** Counts a recipient who is put off before the delivery begins. */
    void countRefused(Reply reply) {
        if (isFault(reply)) {
            count(reply).record(Duration.ZERO);
        }
    }

    private Timer count(Reply reply) {
        if (isFault(reply)) {
            meters.counter("lmtp_unavailable_total").increment();
            log.atWarn()
                    .addKeyValue("reply", reply.text())
                    .log("Mail is deferred; the MTA sends it again");
        }
        String result = reply.isOk() ? "ok" : reply.isPermanent() ? "rejected" : "deferred";
        return meters.timer("lmtp_delivery_seconds", "result", result);
    }

    /** Of the mail system or the network, unlike a full mailbox. RFC 3463 §3.4, §3.5 */
    private static boolean isFault(Reply reply) {
        return reply.status().startsWith("4.3.") || reply.status().startsWith("4.4.");
    }

    private Reply storeOrFilter(Arrival mail, Runnable leaveSlot) {
        return switch (filter.deliver(mail, leaveSlot)) {
            case FilterResult.Accepted() -> DELIVERED;
            case FilterResult.Refused(var reason) -> refusal(reason);
        };
    }

    /** The reply if the recipient refuses the message. Replies are in ASCII. RFC 5429 §2.1.1 */
    private static Reply refusal(String reason) {
        String text =
                reason.strip()
                        .lines()
                        .map(line -> line.replaceAll("[\\s\\p{Cntrl}]+", " "))
                        .flatMap(line -> MailLines.wrap(line, REASON_LINE).stream())
                        .limit(REASON_LINES)
                        .collect(Collectors.joining("\n"));
        boolean isShown = !text.isEmpty() && US_ASCII.newEncoder().canEncode(text);
        return new Reply(550, "5.7.1", isShown ? text : "The recipient refuses this message");
    }

    /** The reply for a refused delivery. */
    private Reply reply(MailException refusal, Arrival mail) {
        MailError error = refusal.error();
        if (error == MailError.OVER_QUOTA) {
            // The users of a suspended domain cannot make room.
            return rejectsOverQuota && !mail.recipient().isSuspended()
                    ? new Reply(552, "5.2.2", "The mailbox is full")
                    : new Reply(452, "4.2.2", "The mailbox is full; try again later");
        }
        return error == MailError.TOO_BIG
                ? new Reply(552, "5.3.4", "The message is too large")
                : Reply.unavailable(refusal);
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
