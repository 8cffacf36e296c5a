package io.culver.mailbox.domain;

import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.ModSeq;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All blobs that may be stored for an account's search index, so that none is ever orphaned. Each
 * blob is in exactly one of the three lists.
 *
 * @param copy the installed copy
 * @param planned blobs being uploaded for the next copy
 * @param doomed blobs that can no longer be installed. The process that writes this version deletes
 *     them; the next version leaves them out.
 * @param cleared the account's last loss of mail whose text no dropped file has, also in a bucket
 * @param due since when the purge of the copy is requested
 * @param gathering since when that purge waits for further losses
 */
public record StoredIndex(
        Optional<IndexCopy> copy,
        List<Planned> planned,
        List<Blob> doomed,
        ModSeq cleared,
        Optional<Instant> due,
        Optional<Instant> gathering) {
    public static final StoredIndex EMPTY =
            new StoredIndex(
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    ModSeq.ZERO,
                    Optional.empty(),
                    Optional.empty());

    public StoredIndex {
        planned = List.copyOf(planned);
        doomed = List.copyOf(doomed);
    }

    public record Blob(BlobId id, DataSize size) {}

    /** A blob to be uploaded, and when that was planned. */
    public record Planned(Blob blob, Instant time) {}

    /**
     * Adds blobs to be uploaded. Planned blobs from before {@code expiry} become doomed; those
     * doomed before are left out, as they were deleted.
     */
    public StoredIndex planning(List<Blob> blobs, Instant now, Instant expiry) {
        return new StoredIndex(
                copy,
                Stream.concat(
                                plannedSince(expiry),
                                blobs.stream().map(blob -> new Planned(blob, now)))
                        .toList(),
                plannedBefore(expiry).toList(),
                hasPlannedBefore(expiry) ? ModSeq.ZERO : cleared,
                due,
                gathering);
    }

    /**
     * Dooms the copy, and planned blobs from before {@code expiry}. Those doomed before are left
     * out.
     */
    public StoredIndex dropping(Instant expiry) {
        return new StoredIndex(
                Optional.empty(),
                plannedSince(expiry).toList(),
                Stream.concat(copied(), plannedBefore(expiry)).toList(),
                ModSeq.ZERO,
                Optional.empty(),
                Optional.empty());
    }

    /** Whether the copy may have text of mail that the account has lost up to this change. */
    public boolean needsPurge(ModSeq lost) {
        return copy.filter(it -> lost.isAfter(it.purged())).isPresent();
    }

    /** Notes that the copy needs a purge. Blobs that were doomed before are left out. */
    public StoredIndex dueSince(Instant time) {
        return new StoredIndex(copy, planned, List.of(), cleared, Optional.of(time), gathering);
    }

    /** Notes the first loss since the last purge. Blobs that were doomed before are left out. */
    public StoredIndex gatheringSince(Instant time) {
        return new StoredIndex(copy, planned, List.of(), cleared, due, Optional.of(time));
    }

    /** Notes that all dropped files are deleted. */
    public StoredIndex clearedUpTo(ModSeq lost) {
        return new StoredIndex(copy, planned, List.of(), lost, due, gathering);
    }

    public boolean hasPlannedBefore(Instant time) {
        return plannedBefore(time).findAny().isPresent();
    }

    private Stream<Planned> plannedSince(Instant time) {
        return planned.stream().filter(one -> !one.time.isBefore(time));
    }

    private Stream<Blob> plannedBefore(Instant time) {
        return planned.stream().filter(one -> one.time.isBefore(time)).map(Planned::blob);
    }

    /**
     * Installs a copy, and dooms the files of the former one that it does not use. Those doomed
     * before are left out.
     *
     * @throws IllegalArgumentException if a file is neither planned nor part of the former copy
     */
    public StoredIndex installing(IndexCopy next) {
        Set<Blob> used = new HashSet<>();
        next.files().forEach(file -> used.add(blob(file)));
        Set<Blob> known = new HashSet<>();
        planned.forEach(one -> known.add(one.blob));
        copied().forEach(known::add);
        if (!known.containsAll(used) || used.size() != next.files().size()) {
            throw new IllegalArgumentException("a file was not planned");
        }
        return new StoredIndex(
                Optional.of(next),
                planned.stream().filter(one -> !used.contains(one.blob)).toList(),
                copied().filter(blob -> !used.contains(blob)).toList(),
                cleared.isAfter(next.purged()) ? next.purged() : cleared,
                due.filter(_ -> !needsPurge(next.purged())),
                gathering.filter(_ -> !needsPurge(next.purged())));
    }

    /** All blobs that may be stored. */
    public List<Blob> blobs() {
        return Stream.of(copied(), planned.stream().map(Planned::blob), doomed.stream())
                .flatMap(it -> it)
                .toList();
    }

    private Stream<Blob> copied() {
        return copy.stream().flatMap(it -> it.files().stream()).map(StoredIndex::blob);
    }

    private static Blob blob(IndexFile file) {
        return new Blob(file.blob(), file.size());
    }
}
