package io.culver.lmtp.filter;

import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.mime.SenderFields.Author;
import io.culver.model.AccountId;
import io.culver.model.RawText;
import io.culver.proto.log.LogFacts;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.language.MailAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only way from the scripts of one delivery to the relay. Each message passes {@link
 * ScriptSenders}. Methods throw if they fail.
 */
final class OutgoingMail {
    private static final Logger log = LoggerFactory.getLogger(OutgoingMail.class);

    private final Arrival mail;
    private final RecipientActions actions;
    private final ScriptSenders senders;
    private final Relay.Connection relay;
    private final Outbox outbox;
    private final FilterConfig config;

    /** By address: the relay gets the same one for the offer and for the redirect. */
    private final Map<String, Relay.Forward> forwards = new HashMap<>();

    OutgoingMail(
            Arrival mail,
            RecipientActions actions,
            ScriptSenders senders,
            Relay.Connection relay,
            Outbox outbox,
            FilterConfig config) {
        this.mail = mail;
        this.actions = actions;
        this.senders = senders;
        this.relay = relay;
        this.outbox = outbox;
        this.config = config;
    }

    /** Checks that the relay accepts a {@link #redirect}, and fails like that. Sends nothing. */
    void offer(Action.Redirect redirect) {
        relay.offer(forward(redirect));
    }

    /** The log has each redirect, also one whose outcome stays unknown. RFC 5228 §10 */
    void redirect(Action.Redirect redirect) {
        log.atInfo()
                .addKeyValue(LogFacts.ACCOUNT, mail.recipient().account())
                .addKeyValue("sender", mail.sender())
                .addKeyValue("to", redirect.address())
                .log("Sieve script redirects a message");
        relay.forward(forward(redirect));
    }

    private Relay.Forward forward(Action.Redirect redirect) {
        return forwards.computeIfAbsent(redirect.address(), _ -> newForward(redirect));
    }

    private Relay.Forward newForward(Action.Redirect redirect) {
        byte[] original = actions.originalHeader();
        actions.requireNoLoopByGroup(redirect.address(), original);
        RawText header = RawText.of(original);
        var automatic =
                new AutomaticSender(
                        mail,
                        config.environment().host(),
                        header.octets(),
                        () -> senders.recipient(redirect));
        return new ForwardedMessage(mail, redirect.address(), original)
                .with(senders.header(redirect, header), senderFor(redirect.address()), automatic);
    }

    /**
     * Mail to a colleague meets no check of SPF, and their vacation reply must reach the real
     * sender. An address without a domain cannot pass SPF.
     */
    private RedirectSender senderFor(String target) {
        MailAddress own = MailAddress.ofEnvelope(mail.address());
        boolean keepsSender =
                config.redirectSender() instanceof RedirectSender.Automatic
                        && (own.domain().isEmpty()
                                || (own.hasDomainOf(MailAddress.ofEnvelope(target))
                                        && actions.isLocal(target)));
        return keepsSender ? new RedirectSender.Original() : config.redirectSender();
    }

    /** Tells the sender why the message is refused. */
    void reject(Action.Reject reject, Delivery delivery) {
        relay.reply(
                RejectionNotice.of(
                        reject.reason(),
                        delivery.sender(),
                        senders.recipient(reject),
                        Replies.references(delivery)));
    }

    /**
     * Sends a reply without waiting for the directory or the relay.
     *
     * @param ifFailed may run on another thread, after the delivery. It can still store notices and
     *     remember ids, but cannot read the message
     */
    void replyLater(Action.Reply reply, Delivery delivery, Consumer<RuntimeException> ifFailed) {
        List<String> references = Replies.references(delivery);
        outbox.replyLater(
                mail.recipient().account(),
                () -> Replies.of(reply, senders.author(reply, reply.from()), references),
                ifFailed);
    }

    /**
     * As {@link #replyLater}. The log has each notification, to trace abuse. RFC 5435 §8
     *
     * @param message makes the notification from its author and the address of its user
     */
    void notifyLater(
            Action.Notify action,
            String recipient,
            BiFunction<Author, String, Relay.Forward> message,
            Consumer<RuntimeException> ifFailed) {
        AccountId account = mail.recipient().account();
        log.atInfo()
                .addKeyValue(LogFacts.ACCOUNT, account)
                .addKeyValue("to", recipient)
                .log("Sieve script sends a notification");
        outbox.forwardLater(
                account,
                () ->
                        message.apply(
                                senders.author(action, action.from()), senders.recipient(action)),
                ifFailed);
    }
}
