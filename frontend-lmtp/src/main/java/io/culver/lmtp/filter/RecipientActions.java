package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.relay.AutomaticReply;
import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.EditedContent;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.ShortContent;
import io.culver.mime.MimeLimits;
import io.culver.mime.ParsedMessage;
import io.culver.model.AccountId;
import io.culver.model.FiledMessage;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.RawText;
import io.culver.model.SpecialUse;
import io.culver.proto.log.LogFacts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls to store and relay for one message of one recipient. Methods throw if they fail. A
 * {@code header} replaces the message's own, including the blank line.
 */
final class RecipientActions {
    private static final Logger log = LoggerFactory.getLogger(RecipientActions.class);

    private final Arrival mail;
    private final ParsedMessage message;
    private final MailStore store;
    private final Relay.Connection relay;
    private final Outbox outbox;
    private final RedirectSender redirectSender;

    /** By address: the relay gets the same one for the offer and for the redirect. */
    private final Map<String, Relay.Forward> forwards = new HashMap<>();

    /** By the edited header: copies with the same octets are one email. */
    private final Map<Optional<RawText>, FiledMessage> filed = new HashMap<>();

    private boolean hasStored;

    RecipientActions(
            Arrival mail,
            ParsedMessage message,
            MailStore store,
            Relay.Connection relay,
            Outbox outbox,
            RedirectSender redirectSender) {
        this.mail = mail;
        this.message = message;
        this.store = store;
        this.relay = relay;
        this.outbox = outbox;
        this.redirectSender = redirectSender;
    }

    private AccountId account() {
        return mail.recipient().account();
    }

    /** The id of the delivery. */
    UUID id() {
        return mail.id().value();
    }

    /** If the message is already in this mailbox, nothing changes. */
    void store(MailboxName mailbox, Flags flags, Optional<RawText> header) {
        Content content = header.map(this::edited).orElse(mail.message());
        Optional<FiledMessage> original = Optional.ofNullable(filed.get(header));
        store.store(account(), mailbox, flags, id(mailbox), content, original)
                .ifPresent(it -> filed.put(header, it));
        hasStored = true;
    }

    boolean hasStored() {
        return hasStored;
    }

    /** Each mailbox gets the message once, also if the MTA sends it again. */
    private OpId id(MailboxName mailbox) {
        return mailbox.isInbox() ? mail.id() : id(mail.id() + " " + mailbox);
    }

    private static OpId id(String text) {
        return new OpId(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)));
    }

    private Content edited(RawText header) {
        return new EditedContent(header.toBytes(), headerLength(), mail.message());
    }

    /** A header beyond the limit was not read to its end, and the rest of it stays. */
    private int headerLength() {
        return (int) Math.min(message.structure().header().end(), MimeLimits.HEADER_OCTETS_MAX);
    }

    void create(MailboxName mailbox, Optional<SpecialUse> use) {
        store.create(account(), mailbox, use);
    }

    /** Checks that the relay accepts a {@link #redirect}, and fails like that. Sends nothing. */
    void offer(String address, Optional<RawText> header) {
        relay.offer(forward(address, header));
    }

    void redirect(String address, Optional<RawText> header) {
        relay.forward(forward(address, header));
    }

    private Relay.Forward forward(String address, Optional<RawText> header) {
        return forwards.computeIfAbsent(
                address,
                _ -> {
                    byte[] original = originalHeader();
                    requireNoLoopByGroup(address, original);
                    return ForwardedMessage.of(mail, address, original, header, redirectSender);
                });
    }

    /** Otherwise n users who redirect to their own group would make n! copies. */
    private void requireNoLoopByGroup(String address, byte[] header) {
        Set<String> earlier = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        earlier.addAll(ForwardedMessage.redirectedBy(header));
        if (!earlier.isEmpty() && store.expand(address).stream().anyMatch(earlier::contains)) {
            throw new MailException(
                    MailError.CANNOT, "A user of that group has redirected the message before");
        }
    }

    private byte[] originalHeader() {
        try (InputStream octets = mail.message().open()) {
            return octets.readNBytes(headerLength());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void reply(AutomaticReply reply) {
        relay.reply(reply);
    }

    /**
     * Sends a reply without waiting for the relay.
     *
     * @param ifFailed may run on another thread, after the delivery. It can still store notices and
     *     remember ids, but cannot read the message
     */
    void replyLater(AutomaticReply reply, Consumer<RuntimeException> ifFailed) {
        outbox.replyLater(account(), reply, ifFailed);
    }

    /** As {@link #replyLater}. The log has each notification, to trace abuse. RFC 5435 §8 */
    void notifyLater(Relay.Forward notification, Consumer<RuntimeException> ifFailed) {
        log.atInfo()
                .addKeyValue(LogFacts.ACCOUNT, account())
                .addKeyValue("to", notification.recipient())
                .log("Sieve script sends a notification");
        outbox.forwardLater(account(), notification, ifFailed);
    }

    /** Stores a message to the user in INBOX. Simultaneous deliveries store one for each key. */
    void storeNotice(String key, byte[] notice) {
        OpId id = id(account() + " notice " + key);
        store.store(
                account(),
                MailboxName.INBOX,
                Flags.NONE,
                id,
                new ShortContent(notice),
                Optional.empty());
    }

    void remember(Map<String, Duration> seen) {
        store.remember(account(), seen);
    }

    boolean rememberIfNew(String key, Duration time) {
        return store.rememberIfNew(account(), key, time);
    }

    /** Logs a failure that leaves the message in INBOX, or that of a reply. */
    void failed(RuntimeException failure) {
        log.atInfo()
                .addKeyValue(LogFacts.ACCOUNT, account())
                .addKeyValue("reason", failure.getMessage())
                .log("Sieve script or one of its actions failed");
    }

    /**
     * Logs a failure that only the operator can mend.
     *
     * @param what names the script or the action
     */
    void globalFailed(String what, RuntimeException failure) {
        log.atWarn()
                .addKeyValue(LogFacts.ACCOUNT, account())
                .addKeyValue("reason", what + ": " + failure.getMessage())
                .log(
                        "Sieve script for all users or one of its actions failed; the message is not lost");
    }
}
