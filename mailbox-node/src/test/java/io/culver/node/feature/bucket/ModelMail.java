package io.culver.node.feature.bucket;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.node.feature.bucket.move.ContentAges;
import io.culver.node.feature.bucket.move.MoverPorts;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * One account's mail as it must be, beside the store that has it. Stands in for the rest of the
 * service.
 */
final class ModelMail implements MoverPorts {
    static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));

    /** The messages in mailboxes. */
    final NavigableMap<EmailId, Message> living =
            new TreeMap<>(Comparator.comparingLong(EmailId::value));

    /** Since when others are expunged, until their contents are deleted. */
    final Map<EmailId, Instant> expunged = new LinkedHashMap<>();

    final Set<EmailId> damaged = new HashSet<>();
    final Set<UUID> indexFiles = new HashSet<>();
    long nextEmail = 1;
    String rareValue = "1";
    BooleanSupplier hasEarlierNodes = () -> false;
    Optional<Heartbeat> heartbeat = Optional.empty();

    Runnable afterAges = () -> {};

    record Message(Octets octets, MessageMeta meta, Instant saved) {
        Blob blob() {
            return Blob.of(meta);
        }
    }

    /** Stores a message as an upload does. */
    EmailId add(Store store, byte[] body, Instant now) {
        var email = new EmailId(nextEmail++);
        byte[] header =
                ("Subject: " + email.value() + " " + now + "\r\nX-Rare: " + rareValue + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        ByteBuffer octets = ByteBuffer.allocate(header.length + body.length).put(header).put(body);
        var size = new DataSize(octets.capacity());
        var content =
                new ContentWriter(
                        store.blobs(),
                        ACCOUNT,
                        new PendingWrites(Runnable::run),
                        ContentBlob.of(ACCOUNT, email),
                        size,
                        store.messages().keepsOctets(size));
        content.write(octets.flip());
        MessageMeta meta = content.finish();
        store.messages().put(ACCOUNT, new NewContent(email, meta, content.whole()));
        living.put(email, new Message(Octets.wrap(octets.array()), meta, now));
        return email;
    }

    static Octets read(BlobStore blobs, EmailId email, Blob blob) {
        var octets = new ByteArrayOutputStream();
        new BlobReader(blobs, ACCOUNT)
                .read(
                        email,
                        blob,
                        new Span(0, blob.size().octets()),
                        (piece, _) -> octets.writeBytes(piece.shared()));
        return Octets.wrap(octets.toByteArray());
    }

    /** The meta of a message, with its header if the store can get that. */
    static Optional<StoredMeta> meta(Store store, EmailId email) {
        return Optional.ofNullable(
                store.messages().get(ACCOUNT, List.of(email), StoredMeta.WHOLE).found().get(email));
    }

    ModelMail copy() {
        var copy = new ModelMail();
        copy.living.putAll(living);
        copy.expunged.putAll(expunged);
        copy.nextEmail = nextEmail;

        copy.hasEarlierNodes = hasEarlierNodes;
        return copy;
    }

    @Override
    public ContentAges contentAges(AccountId account) {
        var contentAges = new ContentAges(new EmailId(nextEmail), Lives.FIRST);
        living.forEach((email, it) -> contentAges.add(email, it.meta.size(), it.saved, it.saved));
        afterAges.run();
        return contentAges;
    }

    @Override
    public void awaitIndex(AccountId account) {}

    @Override
    public void requireReadersEverywhere() {
        if (hasEarlierNodes.getAsBoolean()) {
            throw new MailException(MailError.UNAVAILABLE, "an earlier version runs");
        }
    }

    @Override
    public boolean hadOutageWithin(Duration time) {
        return heartbeat.filter(it -> it.hadGapWithin(time)).isPresent();
    }

    @Override
    public Set<UUID> indexFiles(AccountId account) {
        return indexFiles;
    }

    @Override
    public void damaged(AccountId account, EmailId email) {
        damaged.add(email);
    }
}
