package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CatalogueCodec;
import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.RootCodec;
import io.culver.mailbox.codec.SegmentCodec;
import io.culver.mailbox.codec.SegmentDeltaCodec;
import io.culver.mailbox.codec.StoredMailbox;
import io.culver.mailbox.codec.StoredMailbox.Place;
import io.culver.mailbox.codec.StoredSegment;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Segment;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Quota;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/** Reads checkpoints: first the root, then the objects of the state, several concurrently. */
final class CheckpointReader {
    private final AccountId account;
    private final OwnerEnvironment environment;

    CheckpointReader(AccountId account, OwnerEnvironment environment) {
        this.account = account;
        this.environment = environment;
    }

    /**
     * A state and the checkpoint that it was read from.
     *
     * @param hash of the last entry that the state contains; absent if there is none
     */
    record Read(AccountState state, Optional<EntryHash> hash, InstalledCheckpoint stored) {
        /** The result for an account without a checkpoint. */
        static final Read NOTHING =
                new Read(AccountState.EMPTY, Optional.empty(), InstalledCheckpoint.NOTHING);
    }

    /**
     * Reads the state. Fails with {@code CORRUPTION} also if the checkpoint was replaced and its
     * objects have been deleted; with {@code LIMIT} if the heap is too small.
     */
    Read read(Checkpoint checkpoint) {
        return read(checkpoint, _ -> {});
    }

    /**
     * As {@link #read(Checkpoint)}.
     *
     * @param expect receives the heap that the messages need, before they are read
     */
    Read read(Checkpoint checkpoint, LongConsumer expect) {
        CheckpointRoot root = root(checkpoint);
        long rows = root.bundles().stream().mapToLong(CheckpointRoot.Bundle::rows).sum();
        environment.largest().require(account, rows);
        expect.accept(HeapEstimate.ofMessages(rows));
        List<List<Segment>> bundles = bundles(root);
        Map<Object, Place> places = new HashMap<>();
        List<MailboxState> mailboxes = new ArrayList<>();
        for (var catalogue : objects(root.catalogues(), CatalogueCodec::decode)) {
            for (StoredMailbox it : catalogue) {
                mailboxes.add(it.mailbox().with(messages(it, bundles, places)));
            }
        }
        AccountState state =
                AccountState.of(
                        root.counters(),
                        mailboxes,
                        root.subscriptions(),
                        root.quota(),
                        root.annotations(),
                        root.window());
        if (!state.seq().equals(checkpoint.seq())) {
            throw new MailException(
                    MailError.CORRUPTION,
                    "The checkpoint does not have the sequence number that the head names");
        }
        return new Read(state, root.hash(), InstalledCheckpoint.of(checkpoint, root, places));
    }

    /** Reads only the root, not the state itself. */
    InstalledCheckpoint readInstalled(Checkpoint checkpoint) {
        return InstalledCheckpoint.of(checkpoint, root(checkpoint), Map.of());
    }

    /** The usage and limits at the checkpoint; absent if an older version wrote it. */
    Optional<Quota> quota(Checkpoint checkpoint) {
        CheckpointRoot root = root(checkpoint);
        return root.usage().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Quota(
                                root.usage(),
                                AccountState.limits(
                                        environment.standardQuota(account), root.quota())));
    }

    /** The first email id that was not reserved at the checkpoint. */
    EmailId nextEmail(Checkpoint checkpoint) {
        return new EmailId(root(checkpoint).counters().nextEmail());
    }

    CheckpointRoot root(Checkpoint checkpoint) {
        ObjectId id = checkpoint.root();
        return RootCodec.decode(environment.snapshots().get(account, id), id);
    }

    /** The segments of all bundles, with the deltas applied. */
    private List<List<Segment>> bundles(CheckpointRoot root) {
        List<ObjectId> ids = root.bundles().stream().map(CheckpointRoot.Bundle::id).toList();
        List<List<Segment>> written = objects(ids, SegmentCodec::decode);
        if (root.deltas().isEmpty()) {
            return written;
        }
        Map<StoredSegment, Segment> segments = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            for (int j = 0; j < written.get(i).size(); j++) {
                segments.put(new StoredSegment(ids.get(i), j), written.get(i).get(j));
            }
        }
        List<ObjectId> parts = root.deltas().stream().flatMap(it -> it.parts().stream()).toList();
        List<Octets> deltas = objects(parts, (octets, _) -> octets);
        for (int i = 0; i < parts.size(); i++) {
            SegmentDeltaCodec.apply(deltas.get(i), parts.get(i), segments);
        }
        List<List<Segment>> bundles = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            List<Segment> bundle = new ArrayList<>();
            for (int j = 0; j < written.get(i).size(); j++) {
                bundle.add(segments.get(new StoredSegment(ids.get(i), j)));
            }
            bundles.add(bundle);
        }
        return bundles;
    }

    private <T> List<T> objects(List<ObjectId> ids, BiFunction<Octets, ObjectId, T> decode) {
        return Parallel.map(
                environment.executor(),
                ids,
                id -> decode.apply(environment.snapshots().get(account, id), id));
    }

    private static Messages messages(
            StoredMailbox stored, List<List<Segment>> bundles, Map<Object, Place> places) {
        try {
            List<Segment> segments = new ArrayList<>();
            for (Place place : stored.places()) {
                Segment segment = bundles.get(place.bundle()).get(place.position());
                segments.add(segment);
                places.put(segment.identity(), place);
            }
            return Messages.of(segments);
        } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
            throw new MailException(
                    MailError.CORRUPTION, "A catalogue names segments that do not exist");
        }
    }
}
