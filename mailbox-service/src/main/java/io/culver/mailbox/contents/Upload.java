package io.culver.mailbox.contents;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.ContentBlob;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.ingest.StoredChunks;
import io.culver.mailbox.ingest.ThreadIds;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An upload of messages to one mailbox. {@link #commit} makes all of them visible or none. For a
 * single caller, who must call {@link #discard} after any failure.
 */
public final class Upload {
    private static final Logger log = LoggerFactory.getLogger(Upload.class);

    private final Services services;
    private final AccountId account;
    private final Actor actor;
    private final Attempt attempt;
    private final RequestFactory request;
    private final PendingWrites writes;
    private final List<NewMessage> messages = new ArrayList<>();
    private final List<StoredChunks> chunks = new ArrayList<>();

    /** Null before the first message and after the last one. */
    private @Nullable Incoming incoming;

    private long contentsDigest;
    private boolean mayBeCommitted;

    Upload(Services services, AccountUse use, Attempt attempt, RequestFactory request) {
        this.services = services;
        this.account = use.account();
        this.actor = use.actor();
        this.attempt = attempt;
        this.request = request;
        writes = new PendingWrites(services.threads());
    }

    /** The dependencies that all uploads share. */
    record Services(
            AccountOwners owners,
            Store store,
            NewMailNotices notifier,
            Clock clock,
            RandomGenerator random,
            Executor threads) {}

    /** Creates the request for the account once the messages are stored. */
    interface RequestFactory {
        /**
         * Creates the request.
         *
         * @param contentsDigest a digest of all octets
         */
        Request of(List<NewMessage> messages, long contentsDigest);
    }

    private record Incoming(
            EmailId email, ContentWriter content, Flags flags, InternalDate internalDate) {}

    /**
     * Ends the previous message and begins the next. Fails with {@code LIMIT} for too many; {@code
     * TOO_BIG}; {@code INVALID} if it is empty or the previous one is incomplete.
     *
     * @param internalDate empty for the current time
     */
    public void start(DataSize size, Flags flags, Optional<InternalDate> internalDate) {
        endMessage(writes::begin);
        if (messages.size() == MailboxLimits.APPEND_MESSAGES) {
            throw MailboxLimit.APPEND_MESSAGES.refusal();
        }
        // The owner is not kept: a slow upload would hold an evicted account on the heap.
        EmailId email = services.owners.owner(account).newEmailId();
        var blob = ContentBlob.of(account, email);
        boolean isKeptWhole = services.store.messages().keepsOctets(size);
        var content = new ContentWriter(services.store.blobs(), writes, blob, size, isKeptWhole);
        InternalDate date = internalDate.orElseGet(() -> InternalDate.of(services.clock.instant()));
        incoming = new Incoming(email, content, flags, date);
        if (content.isInPieces()) {
            services.store.messages().put(account, email, content.claim());
        }
    }

    /**
     * Writes the next octets of the message. Fails with {@code INVALID} for more than were
     * announced.
     */
    public void write(ByteBuffer octets) {
        Incoming current = incoming;
        if (current == null) {
            throw new MailException(MailError.INVALID, "Octets before a message began");
        }
        current.content.write(octets);
    }

    /**
     * Ends the current message, if there is one.
     *
     * @param run writes its meta, now or while the next message arrives
     */
    private void endMessage(Consumer<Runnable> run) {
        Incoming ended = incoming;
        if (ended == null) {
            return;
        }
        MessageMeta meta = ended.content.finish();
        chunks.add(ended.content.stored());
        incoming = null;
        contentsDigest =
                31 * contentsDigest + Long.parseUnsignedLong(meta.sha256().substring(0, 16), 16);
        EmailId email = ended.email;
        messages.add(
                new NewMessage(
                        email,
                        meta.size(),
                        ended.flags,
                        ended.internalDate,
                        meta.sentDate(),
                        ThreadIds.of(meta, email)));
        MessageStore store = services.store.messages();
        Optional<Octets> whole = ended.content.whole();
        run.accept(() ->
                whole.ifPresentOrElse(
                        octets -> store.put(account, email, meta, octets),
                        () -> store.put(account, email, meta)));
    }

    /**
     * Adds the messages to the mailbox. Fails with {@code INVALID} if there is none or the last one
     * is incomplete; otherwise as the request.
     */
    public AppendResult commit() {
        endMessage(writes::run);
        if (messages.isEmpty()) {
            throw new MailException(MailError.INVALID, "No message to append");
        }
        writes.await();
        writes.throwFailure();
        Request change = request.of(messages, contentsDigest);
        mayBeCommitted = true;
        AppendResult appended = execute(change);
        services.notifier.added(
                account, messages.stream().map(NewMessage::email).toList(), appended.modSeq());
        return appended;
    }

    private AppendResult execute(Request change) {
        try {
            return services.owners
                    .owner(account)
                    .execute(attempt, actor, change, Answer.Appended.class)
                    .result();
        } catch (MailException e) {
            mayBeCommitted = e.error() == MailError.OUTCOME_UNKNOWN;
            throw e;
        }
    }

    /**
     * Deletes the stored contents, unless the messages are or may be in the mailbox. Contents that
     * cannot be deleted now are swept later.
     */
    public void discard() {
        if (mayBeCommitted) {
            return;
        }
        writes.await();
        Incoming unfinished = incoming;
        if (unfinished != null) {
            chunks.add(unfinished.content.stored());
            incoming = null;
        }
        try {
            chunks.forEach(it -> it.deleteFrom(services.store.blobs()));
            messages.forEach(it -> delete(it.email()));
            if (unfinished != null) {
                delete(unfinished.email);
            }
        } catch (MailException e) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Contents of a failed append not deleted; sweeping removes them later");
        }
        chunks.clear();
        messages.clear();
    }

    private void delete(EmailId email) {
        services.store.messages().delete(account, email);
    }
}
