package io.culver.node.feature.bucket.move;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the stored chunks of messages one after the other, the first ones of several at once. Not
 * thread-safe.
 */
final class ChunkSource {
    private final BlobStore blobs;
    private final AccountId account;
    private final List<Content> contents;
    private final Set<EmailId> requested = new HashSet<>();
    private Map<BlobId, Octets> beginnings = Map.of();

    /**
     * @param contents in the order in which they are read
     */
    ChunkSource(BlobStore blobs, AccountId account, List<Content> contents) {
        this.blobs = blobs;
        this.account = account;
        this.contents = contents;
    }

    /** Empty if the chunk is missing, or known to be damaged. */
    Optional<Octets> chunk(Content content, int index) {
        try {
            if (index == 0 && !requested.contains(content.email())) {
                beginnings = blobs.beginnings(account, batchFrom(content));
            }
            return index == 0
                    ? Optional.ofNullable(beginnings.get(content.blob().id()))
                    : Optional.of(blobs.get(account, content.email(), content.blob().id(), index));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE, MailError.CORRUPTION);
            return Optional.empty();
        }
    }

    private Map<EmailId, Blob> batchFrom(Content first) {
        Map<EmailId, Blob> batch = new LinkedHashMap<>();
        long octets = 0;
        for (Content next : contents.subList(contents.indexOf(first), contents.size())) {
            if (batch.size() == MailboxLimits.BEGINNINGS
                    || octets >= MailboxLimits.BEGINNINGS_OCTETS) {
                break;
            }
            batch.put(next.email(), next.blob());
            octets += Math.min(next.blob().size().octets(), MailboxLimits.CHUNK_OCTETS);
        }
        requested.addAll(batch.keySet());
        return batch;
    }

    /** The octets of a stored chunk; empty if it is damaged. */
    static Optional<byte[]> decode(Content content, int index, Octets stored) {
        try {
            return Optional.of(ChunkFormat.decode(content.blob().id(), index, stored));
        } catch (MailException _) {
            return Optional.empty();
        }
    }
}
