package io.culver.mailbox.contents;

import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.ArrivingReplies;
import io.culver.mailbox.ingest.ContentGroups;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.ingest.StoredChunks;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.mime.Attachments;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.FiledMessage;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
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
    private final ContentGroups groups;
    private final ArrivingReplies replies;
    private final List<NewMessage> messages = new ArrayList<>();
    private final List<StoredChunks> chunks = new ArrayList<>();

    /** Null before the first message and after the last one. */
    private @Nullable Incoming incoming;

    /** Email ids that are taken for the next messages. */
    private PrimitiveIterator.OfLong emails = LongStream.empty().iterator();

    private long contentsDigest;
    private boolean mayBeCommitted;
    private boolean marksAttachments;
    private Optional<FiledMessage> original = Optional.empty();

    /** The messages of the request. Unlike {@link #messages}, they are never discarded. */
    private List<NewMessage> listed = List.of();

    private boolean hasLongText;

    Upload(Services services, AccountUse use, Attempt attempt, RequestFactory request) {
        this.services = services;
        this.account = use.account();
        this.actor = use.actor();
        this.attempt = attempt;
        this.request = request;
        marksAttachments = services.marksAttachments;
        writes = new PendingWrites(services.threads());
        groups = new ContentGroups(services.store().messages(), account, writes);
        replies = new ArrivingReplies(services.store().messages(), account);
    }

    /** The dependencies that all uploads share. */
    record Services(
            AccountOwners owners,
            Store store,
            NewMailNotices notifier,
            Clock clock,
            RandomGenerator random,
            Executor threads,
            boolean marksAttachments) {}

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
     * Announces how many messages of an import follow, so that they get consecutive email ids,
     * whatever else is uploaded meanwhile. Such messages are read faster. Fails with {@code LIMIT}
     * for too many.
     */
    public void expect(int count) {
        if (count > MailboxLimits.APPEND_MESSAGES) {
            throw MailboxLimit.APPEND_MESSAGES.refusal();
        }
        markAsImport();
        takeEmailIds(count);
    }

    /** Gives the messages of an import these email ids, which the caller has reserved. */
    public void useEmailIds(EmailId first, int count) {
        markAsImport();
        emails = LongStream.range(first.value(), first.value() + count).iterator();
    }

    /** Imported mail keeps the flags that it had. */
    private void markAsImport() {
        groups.markAsImport();
        marksAttachments = false;
    }

    private void takeEmailIds(int count) {
        // The owner is not kept: a slow upload would hold an evicted account on the heap.
        long first = services.owners.owner(account).newEmailIds(count).value();
        emails = LongStream.range(first, first + count).iterator();
    }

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
        if (!emails.hasNext()) {
            takeEmailIds(1);
        }
        var email = new EmailId(emails.nextLong());
        var blob = ContentBlob.of(account, email);
        boolean isKeptWhole = services.store.messages().keepsOctets(size);
        var content =
                new ContentWriter(services.store.blobs(), account, writes, blob, size, isKeptWhole);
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
     * @param run writes the meta of a large one, now or while the next message arrives
     */
    private void endMessage(Consumer<Runnable> run) {
        Incoming ended = incoming;
        if (ended == null) {
            return;
        }
        MessageMeta meta = ended.content.finish();
        chunks.add(ended.content.stored());
        incoming = null;
        contentsDigest = 31 * contentsDigest + digestOf(meta);
        hasLongText |= NewMailNotices.isLong(meta);
        EmailId email = ended.email;
        messages.add(
                new NewMessage(
                        email,
                        meta.size(),
                        marksAttachments && Attachments.areIn(meta.structure())
                                ? ended.flags.plus(Flags.of(Flag.HAS_ATTACHMENT))
                                : ended.flags,
                        ended.internalDate,
                        meta.sentDate(),
                        replies.add(email, meta)));
        var content = new NewContent(email, meta, ended.content.whole());
        if (ended.content.isInPieces()) { // replaces its claim
            run.accept(() -> services.store.messages().put(account, content));
        } else {
            groups.add(content);
        }
    }

    /**
     * Adds the messages to the mailbox. Fails with {@code INVALID} if there is none or the last one
     * is incomplete; otherwise as the request.
     */
    public AppendResult commit() {
        AppendResult appended = commitSilently();
        announce(listed, appended.modSeq());
        return appended;
    }

    /** Notifies the search service of the change that has added the messages. */
    public void announce(ModSeq seq) {
        announce(messages, seq);
    }

    private void announce(List<NewMessage> added, ModSeq seq) {
        if (hasLongText) {
            services.notifier.addedLong(account, seq);
        } else {
            services.notifier.added(account, added.stream().map(NewMessage::email).toList(), seq);
        }
    }

    /**
     * As {@link #commit}, for a part of an import.
     *
     * @param isIndexed whether the search service is notified; false while more mail follows
     */
    public AppendResult commitImport(boolean isIndexed) {
        AppendResult appended = commitSilently();
        if (isIndexed) {
            services.notifier.imported(account, appended.modSeq());
        }
        return appended;
    }

    private AppendResult commitSilently() {
        if (store().isEmpty()) {
            throw new MailException(MailError.INVALID, "No message to append");
        }
        listed = original.filter(this::hasSameOctets).map(this::replaceBy).orElse(messages);
        Request change = request.of(listed, contentsDigest);
        mayBeCommitted = true;
        return execute(change);
    }

    /** Makes the only message a copy of one that was just filed, if it has the same octets. */
    public void copy(FiledMessage filed) {
        original = Optional.of(filed);
    }

    /** What a further copy of the committed message needs. */
    public FiledMessage filed() {
        NewMessage it = listed.getFirst();
        return new FiledMessage(it.email(), it.thread(), it.internalDate());
    }

    /** So a caller who may only deliver cannot put other mail where they can read it. */
    private boolean hasSameOctets(FiledMessage filed) {
        if (actor instanceof Actor.Guest
                || messages.size() > 1
                || messages.getFirst().email().equals(filed.email())) {
            return false;
        }
        return services
                .store
                .messages()
                .get(account, List.of(filed.email()))
                .found()
                .values()
                .stream()
                .map(StoredMeta::decode)
                .anyMatch(it ->
                        digestOf(it) == contentsDigest
                                && it.size().equals(messages.getFirst().size()));
    }

    private static long digestOf(MessageMeta meta) {
        return Long.parseUnsignedLong(meta.sha256().substring(0, 16), 16);
    }

    private List<NewMessage> replaceBy(FiledMessage filed) {
        NewMessage own = messages.getFirst();
        discard();
        return List.of(
                new NewMessage(
                        filed.email(),
                        own.size(),
                        own.flags(),
                        filed.internalDate(),
                        own.sentDate(),
                        filed.thread()));
    }

    /** Finishes the contents, and returns their messages without adding them to a mailbox. */
    public List<NewMessage> store() {
        endMessage(writes::run);
        groups.finish();
        writes.run(() ->
                replies.join(
                        messages,
                        actor instanceof Actor.Guest
                                ? Optional.of(this::readable)
                                : Optional.empty()));
        writes.await();
        writes.throwFailure();
        return messages;
    }

    private List<MailboxState> readable() {
        return services.owners.owner(account).current().mailboxes().stream()
                .filter(it -> it.rightsOf(actor).contains(Right.READ))
                .toList();
    }

    private AppendResult execute(Request change) {
        try {
            AccountOwner owner = services.owners.owner(account);
            return change instanceof Request.AppendMessages it
                            && it.kind() == Request.AppendMessages.Kind.FORWARDED
                    ? appendAndExpunge(owner, it)
                    : owner.execute(attempt, actor, change, Answer.Appended.class).result();
        } catch (MailException e) {
            mayBeCommitted = e.error() == MailError.OUTCOME_UNKNOWN;
            throw e;
        }
    }

    private AppendResult appendAndExpunge(AccountOwner owner, Request.AppendMessages append) {
        var result = new AtomicReference<AppendResult>();
        Consumer<OpenCommit> plan =
                commit -> {
                    Answer answer = commit.earlier().orElseGet(() -> commit.add(append));
                    if (!(answer instanceof Answer.Appended(var added))) {
                        throw new MailException(
                                MailError.INVALID, "The operation id belongs to another request");
                    }
                    if (commit.earlier().isEmpty()) {
                        commit.add(new Request.RemoveForwarded(added.mailbox(), added.uids()));
                    }
                    result.set(added);
                };
        owner.execute(attempt, actor, new Request.Planned("forwarded", plan));
        return Objects.requireNonNull(result.get());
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
