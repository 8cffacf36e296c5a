package io.culver.lmtp.relay;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.Waits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The use of the relay by all deliveries: limits its connections, and logs and counts the results.
 * Fails as {@link Relay}. Thread-safe.
 */
public final class Outbox implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Outbox.class);

    private final Relay relay;
    private final Counter sent;
    private final Counter refused;
    private final Counter unavailable;
    private final Semaphore connections = new Semaphore(LmtpLimits.RELAY_CONNECTIONS, true);
    private final ExecutorService replies =
            new ThreadPoolExecutor(
                    LmtpLimits.REPLY_CONNECTIONS,
                    LmtpLimits.REPLY_CONNECTIONS,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(LmtpLimits.RELAY_WAITING),
                    Thread.ofVirtual().factory());

    public Outbox(Relay relay, MeterRegistry meters) {
        this.relay = relay;
        sent = meters.counter("lmtp_relay_messages_total", "result", "sent");
        refused = meters.counter("lmtp_relay_messages_total", "result", "refused");
        unavailable = meters.counter("lmtp_relay_messages_total", "result", "unavailable");
    }

    /**
     * Returns the connection of one delivery, which is opened at its first use.
     *
     * @param leaveSlot lets another delivery begin, so that a slow relay delays only its own mail
     */
    public Relay.Connection connection(AccountId account, Runnable leaveSlot) {
        return new DeliveryConnection(account, leaveSlot);
    }

    /** Makes and sends a reply on another thread. */
    public void replyLater(
            AccountId account,
            Supplier<AutomaticReply> reply,
            Consumer<RuntimeException> ifFailed) {
        later(account, reply, Relay.Connection::reply, ifFailed);
    }

    /** Makes and sends a short message on another thread. */
    public void forwardLater(
            AccountId account, Supplier<Relay.Forward> mail, Consumer<RuntimeException> ifFailed) {
        later(account, mail, Relay.Connection::forward, ifFailed);
    }

    private <T> void later(
            AccountId account,
            Supplier<T> mail,
            BiConsumer<Relay.Connection, T> step,
            Consumer<RuntimeException> ifFailed) {
        Runnable sending =
                () -> {
                    try {
                        T made = mail.get();
                        send(account, () -> now(made, step));
                    } catch (RuntimeException failure) {
                        ifFailed.accept(failure);
                    }
                };
        try {
            replies.execute(LogFacts.current().during(sending));
        } catch (RejectedExecutionException full) {
            ifFailed.accept(reported(account, busy()));
        }
    }

    private <T> void now(T mail, BiConsumer<Relay.Connection, T> step) {
        try (Relay.Connection connection = relay.connect()) {
            step.accept(connection, mail);
        }
    }

    private void send(AccountId account, Runnable sending) {
        attempt(account, sending);
        sent.increment();
    }

    private void attempt(AccountId account, Runnable step) {
        try {
            step.run();
        } catch (MailException failure) {
            throw reported(account, failure);
        }
    }

    private MailException reported(AccountId account, MailException failure) {
        (failure.error() == MailError.CANNOT ? refused : unavailable).increment();
        log.atWarn()
                .addKeyValue(LogFacts.ACCOUNT, account)
                .addKeyValue("reason", failure.getMessage())
                .log("Mail of a Sieve script was not sent; check the MTA of culver.lmtp.relay");
        return failure;
    }

    private static MailException busy() {
        return new MailException(MailError.UNAVAILABLE, "Too much mail waits for the relay");
    }

    /** Waits a limited time for the replies that are not sent yet. */
    @Override
    public void close() {
        replies.shutdown();
        if (!Waits.within(LmtpLimits.REPLY_DRAIN, replies::awaitTermination)) {
            log.atWarn()
                    .addKeyValue("waiting", replies.shutdownNow().size())
                    .log("Automatic replies are dropped, as the relay is slow");
        }
    }

    private final class DeliveryConnection implements Relay.Connection {
        private final AccountId account;
        private final Runnable leaveSlot;
        private boolean hasPermit;
        private Relay.@Nullable Connection opened;

        DeliveryConnection(AccountId account, Runnable leaveSlot) {
            this.account = account;
            this.leaveSlot = leaveSlot;
        }

        @Override
        public void offer(Relay.Forward mail) {
            attempt(account, () -> open().offer(mail));
        }

        @Override
        public void forward(Relay.Forward mail) {
            send(account, () -> open().forward(mail));
        }

        @Override
        public void reply(AutomaticReply reply) {
            send(account, () -> open().reply(reply));
        }

        private Relay.Connection open() {
            if (opened == null) {
                hasPermit = hasPermit || awaitPermit();
                if (!hasPermit) {
                    throw busy();
                }
                opened = relay.connect();
            }
            return opened;
        }

        private boolean awaitPermit() {
            // Beyond this, deliveries keep their slots: that bounds the memory of those that wait.
            if (connections.getQueueLength() < LmtpLimits.RELAY_WAITING) {
                leaveSlot.run();
            }
            return Waits.within(LmtpLimits.RELAY_WAIT, connections::tryAcquire);
        }

        @Override
        public void close() {
            if (opened != null) {
                opened.close();
            }
            if (hasPermit) {
                connections.release();
            }
        }
    }
}
