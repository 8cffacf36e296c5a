package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls to the store for one message of one recipient. Methods throw if they fail. A {@code
 * header} replaces the message's own, including the blank line.
 */
final class RecipientActions {
    private static final Logger log = LoggerFactory.getLogger(RecipientActions.class);

    private final Arrival mail;
    private final ParsedMessage message;
    private final MailStore store;

    /** By the edited header: copies with the same octets are one email. */
    private final Map<Optional<RawText>, FiledMessage> filed = new HashMap<>();

    private boolean hasStored;

    RecipientActions(Arrival mail, ParsedMessage message, MailStore store) {
        this.mail = mail;
        this.message = message;
        this.store = store;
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

    /** Stores the message in INBOX, although the account may be full. */
    void storeBeyondQuota() {
        store.storeBeyondQuota(account(), id(MailboxName.INBOX), mail.message());
        hasStored = true;
    }

    /**
     * Lets the user undelete a message that is forwarded without a copy. Fails only if a later
     * attempt may succeed.
     *
     * @return false if the account cannot keep it, as at a node of 0.7
     */
    boolean keepForwarded() {
        try {
            store.keepForwarded(
                    account(), id(mail.id() + " forwarded without a copy"), mail.message());
            return true;
        } catch (MailException failure) {
            if (failure.isTemporary()) {
                throw failure;
            }
            log.atWarn()
                    .addKeyValue(LogFacts.ACCOUNT, account())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Forwarded message was not kept, and cannot be undeleted");
            return false;
        }
    }

    /** Whether an account or a group has this address. In doubt none has. */
    boolean isLocal(String address) {
        try {
            return store.isOfAccount(address) || !store.expand(address).isEmpty();
        } catch (MailException _) {
            return false;
        }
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

    /** Otherwise n users who redirect to their own group would make n! copies. */
    void requireNoLoopByGroup(String address, byte[] header) {
        Set<String> earlier = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        earlier.addAll(ForwardedMessage.redirectedBy(header));
        if (!earlier.isEmpty() && store.expand(address).stream().anyMatch(earlier::contains)) {
            throw new MailException(
                    MailError.CANNOT, "A user of that group has redirected the message before");
        }
    }

    byte[] originalHeader() {
        try (InputStream octets = mail.message().open()) {
            return octets.readNBytes(headerLength());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stores a message to the user in INBOX. Simultaneous deliveries store one for each key. */
    void storeNotice(String key, byte[] notice) {
        OpId id = id(account() + " notice " + key);
        store.storeBeyondQuota(account(), id, new ShortContent(notice));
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
