package io.culver.node.feature.bucket.read;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mime.MimeLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Location;
import io.culver.node.feature.bucket.domain.PackedMessage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the whole metas of messages that have slim ones. Thread-safe. */
record WholeMetas(KnownLabels labels, ParcelReader reader, BlobStore blobs) {
    /**
     * The page with whole metas, which may cover fewer ids. That of a lost message stays slim.
     * Fails with {@code UNAVAILABLE} if the buckets cannot be used.
     */
    MetaPage complete(AccountId account, List<EmailId> ids, MetaPage page) {
        if (page.found().values().stream().noneMatch(StoredMeta::isSlim)) {
            return page;
        }
        Map<EmailId, StoredMeta> found = new HashMap<>();
        List<Chunk> wanted = new ArrayList<>();
        Set<Long> refreshed = new HashSet<>();
        int covered = 0;
        long octets = 0;
        while (covered < page.covered() && octets < MailboxLimits.META_PAGE_OCTETS) {
            EmailId email = ids.get(covered++);
            StoredMeta meta = page.found().get(email);
            if (meta != null && found.put(email, meta) == null && meta.isSlim()) {
                Optional<Location> location = locate(account, email, refreshed);
                location.ifPresent(it -> wanted.add(new Chunk(it, PackedMessage.META, true)));
                octets +=
                        location.map(it -> it.message().metaLength())
                                .orElse(MimeLimits.KEPT_HEADER_OCTETS_MAX);
            }
        }
        Map<EmailId, Octets> packed = reader.read(account, wanted).found();
        found.replaceAll(
                (email, meta) -> meta.isSlim() ? whole(account, email, meta, packed) : meta);
        Set<EmailId> damaged = new HashSet<>(page.damaged());
        damaged.retainAll(ids.subList(0, covered));
        return new MetaPage(found, damaged, covered);
    }

    /** A known label may be older than the parcel. */
    private Optional<Location> locate(AccountId account, EmailId email, Set<Long> refreshed) {
        long partition = Label.partition(email);
        return unlessLost(() -> {
            Optional<Location> known = labels.label(account, partition).locate(account, email);
            return known.isEmpty() && refreshed.add(partition)
                    ? labels.fresh(account, partition).locate(account, email)
                    : known;
        });
    }

    private StoredMeta whole(
            AccountId account, EmailId email, StoredMeta slim, Map<EmailId, Octets> packed) {
        return Optional.ofNullable(packed.get(email))
                .map(it -> StoredMeta.open(account, email, it.shared()))
                .filter(it -> it.completes(slim))
                .or(() -> unlessLost(() -> Optional.of(fromOctets(account, email, slim))))
                .orElse(slim);
    }

    /**
     * The message has the header, too: it may have returned meanwhile, or only its meta is damaged.
     */
    private StoredMeta fromOctets(AccountId account, EmailId email, StoredMeta slim) {
        var header = new ByteArrayOutputStream();
        new BlobReader(blobs, account)
                .read(
                        email,
                        slim.blob(),
                        slim.decode().structure().header(),
                        (piece, _) -> header.writeBytes(piece.shared()));
        return slim.withHeader(header.toByteArray());
    }

    private static <T> Optional<T> unlessLost(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_MESSAGE);
            return Optional.empty();
        }
    }
}
