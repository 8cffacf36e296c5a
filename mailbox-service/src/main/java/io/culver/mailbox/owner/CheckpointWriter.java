package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CatalogueCodec;
import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.RootCodec;
import io.culver.mailbox.codec.SegmentCodec;
import io.culver.mailbox.codec.SegmentDeltaCodec;
import io.culver.mailbox.codec.StoredMailbox;
import io.culver.mailbox.codec.StoredMailbox.Place;
import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Writes the objects of one checkpoint. Reuses bundles and deltas of the last one. */
final class CheckpointWriter {
    private final ObjectWriter objects;
    private final InstalledCheckpoint before;
    private long constantOctets;

    CheckpointWriter(ObjectWriter objects, InstalledCheckpoint before) {
        this.objects = objects;
        this.before = before;
    }

    /**
     * Writes the state. The checkpoint can be installed once this returns.
     *
     * @param hash of the last entry that the state contains
     * @param historyOctets size of the entries left in the log below the checkpoint
     * @param superseding returns all superseded objects, given those that this checkpoint frees
     */
    InstalledCheckpoint write(
            AccountState state,
            Optional<EntryHash> hash,
            long historyOctets,
            RetentionPlan retention,
            Function<List<ObjectId>, Superseded> superseding) {
        List<MailboxState> mailboxes =
                state.mailboxes().stream()
                        .sorted(Comparator.comparing(MailboxState::name))
                        .toList();
        List<Segment> segments =
                mailboxes.stream().flatMap(it -> it.messages().segments().stream()).toList();
        BundlePlan plan = BundlePlan.of(before, segments);
        List<CheckpointRoot.Bundle> bundles = new ArrayList<>(plan.kept());
        Map<Object, Place> places = new HashMap<>(plan.places());
        for (List<Segment> bundle : plan.newBundles()) {
            for (int i = 0; i < bundle.size(); i++) {
                places.put(bundle.get(i).identity(), new Place(bundles.size(), i));
            }
            var object = objects.write(id -> SegmentCodec.encode(bundle, id));
            int rows = bundle.stream().mapToInt(Segment::count).sum();
            bundles.add(
                    new CheckpointRoot.Bundle(
                            object.id(), object.octets(), bundle.size(), rows, state.seq()));
        }
        List<CheckpointRoot.Delta> deltas =
                writeDelta(DeltaPlan.of(before, bundles, places, segments), state.seq());
        long changing = objects.octets();
        List<ObjectId> catalogues = writeCatalogues(mailboxes, places);
        RetentionPlan replaced = retention.replaced(before, unused(bundles, deltas));
        CheckpointRoot root =
                new CheckpointRoot(
                        state.counters(),
                        hash,
                        before.checkpoint(),
                        List.copyOf(state.subscriptions()),
                        state.quotaSettings(),
                        state.quota(QuotaLimits.NONE).usage(),
                        state.annotations(),
                        state.window(),
                        catalogues,
                        bundles,
                        deltas,
                        superseding.apply(replaced.freed()),
                        historyOctets,
                        replaced.retained());
        ObjectId rootId = objects.write(id -> RootCodec.encode(root, id)).id();
        constantOctets = objects.octets() - changing;
        return InstalledCheckpoint.of(new Checkpoint(state.seq(), rootId), root, places);
    }

    /**
     * Octets that every checkpoint writes, whatever changed: the catalogues and the root, which
     * consists mostly of remembered answers.
     */
    long constantOctets() {
        return constantOctets;
    }

    private List<CheckpointRoot.Delta> writeDelta(DeltaPlan plan, ModSeq seq) {
        List<CheckpointRoot.Delta> deltas = new ArrayList<>(plan.kept());
        List<ObjectId> parts =
                plan.parts().stream()
                        .map(part -> objects.write(id -> SegmentDeltaCodec.encode(part, id)).id())
                        .toList();
        if (!parts.isEmpty()) {
            deltas.add(new CheckpointRoot.Delta(parts, plan.since(), plan.rows(), seq));
        }
        return deltas;
    }

    private List<ObjectId> writeCatalogues(
            List<MailboxState> mailboxes, Map<Object, Place> places) {
        List<ObjectId> catalogues = new ArrayList<>();
        int count = CheckpointLimits.CATALOGUE_MAILBOXES;
        for (int i = 0; i < mailboxes.size(); i += count) {
            List<StoredMailbox> part =
                    mailboxes.subList(i, Math.min(i + count, mailboxes.size())).stream()
                            .map(it -> new StoredMailbox(it, placesOf(it, places)))
                            .toList();
            catalogues.add(objects.write(id -> CatalogueCodec.encode(part, id)).id());
        }
        return catalogues;
    }

    private static List<Place> placesOf(MailboxState mailbox, Map<Object, Place> places) {
        return mailbox.messages().segments().stream()
                .map(it -> {
                    Place place = places.get(it.identity());
                    if (place == null) {
                        throw new IllegalStateException("segment was not written");
                    }
                    return place;
                })
                .toList();
    }

    /** The objects of the last checkpoint that this one does not reuse. */
    private Set<ObjectId> unused(
            List<CheckpointRoot.Bundle> bundles, List<CheckpointRoot.Delta> deltas) {
        Set<ObjectId> unused = new HashSet<>(before.objects());
        bundles.forEach(it -> unused.remove(it.id()));
        deltas.forEach(it -> it.parts().forEach(unused::remove));
        return unused;
    }
}
