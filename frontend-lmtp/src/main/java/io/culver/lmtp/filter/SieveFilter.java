package io.culver.lmtp.filter;

import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.MailStore;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.FilteredAccount;
import io.culver.sieve.SieveScript;
import io.culver.sieve.delivery.Account;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.time.Clock;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Filters mail by Sieve scripts. A script can take a core for a second, which would block a carrier
 * of virtual threads. So scripts run on platform threads, fewer than there are cores.
 */
public final class SieveFilter implements AutoCloseable {
    private final MailStore store;
    private final Outbox outbox;
    private final Clock clock;
    private final RecentReplies replies = new RecentReplies();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(
                    Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                    Thread.ofPlatform().name("sieve-", 0).daemon().factory());

    /**
     * @param clock the time, and the time zone in which scripts see it
     */
    public SieveFilter(MailStore store, Outbox outbox, Clock clock) {
        this.store = store;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * Runs the account's script for a message, and carries out what it decides. If the script or an
     * action fails, the message is in INBOX, with a notice.
     *
     * @param leaveSlot lets another delivery begin while this one waits for the relay
     * @throws MailException if the account cannot take mail at the moment
     * @throws RedirectDeferredException if the relay cannot
     */
    public FilterResult deliver(Arrival mail, FilteredAccount account, Runnable leaveSlot) {
        ParsedMessage message = parsed(mail.message());
        var recipient = new RecipientAccount(account, mail.address());
        var delivery =
                new Delivery(
                        message,
                        mail.message()::open,
                        mail.sender(),
                        mail.address(),
                        account.mailbox());
        String id = mail.isQueued() ? mail.id().toString() : "";
        try (Relay.Connection relay = outbox.connection(mail.recipient().account(), leaveSlot)) {
            var actions = new RecipientActions(mail, message, store, relay, outbox);
            return new FilteredDelivery(recipient, delivery, id, actions, replies, clock)
                    .deliver(() -> run(account.script(), delivery, recipient));
        }
    }

    private static ParsedMessage parsed(Content content) {
        var reader = new MessageReader();
        content.read(octets -> reader.accept(octets, 0, octets.length));
        return reader.finish();
    }

    private Outcome run(String script, Delivery delivery, Account account) {
        try {
            return threads.submit(() -> SieveScript.parse(script).run(delivery, account, clock))
                    .get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.UNAVAILABLE, "Interrupted while a script runs");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("the script cannot be run", e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
