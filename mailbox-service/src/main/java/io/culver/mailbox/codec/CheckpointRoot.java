package io.culver.mailbox.codec;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.OpWindow;
import io.culver.model.EntryHash;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The root object of a checkpoint. It names the other objects: catalogues with the mailboxes,
 * bundles with their messages, and deltas with later changes of flags. The root itself contains the
 * rest of the account's state.
 *
 * @param hash of the last entry that the state contains; absent if there is none
 * @param previous the checkpoint that this one replaces; absent for the first
 * @param quota settings of the account
 * @param usage of each resource; empty if an older version wrote the root
 * @param annotations of the account itself
 * @param deltas to be applied to the bundles in this order
 * @param superseded objects that a later checkpoint deletes
 * @param historyOctets size of the entries left in the log below the checkpoint
 * @param retained the past that can be restored
 */
public record CheckpointRoot(
        AccountState.Counters counters,
        Optional<EntryHash> hash,
        Optional<Checkpoint> previous,
        List<MailboxName> subscriptions,
        Map<QuotaResource, QuotaSetting> quota,
        Map<QuotaResource, Long> usage,
        Annotations annotations,
        OpWindow window,
        List<ObjectId> catalogues,
        List<Bundle> bundles,
        List<Delta> deltas,
        Superseded superseded,
        long historyOctets,
        RetainedPast retained) {
    public CheckpointRoot {
        subscriptions = List.copyOf(subscriptions);
        quota = Map.copyOf(quota);
        usage = Map.copyOf(usage);
        catalogues = List.copyOf(catalogues);
        bundles = List.copyOf(bundles);
        deltas = List.copyOf(deltas);
    }

    /**
     * An object with segments, the parts of mailboxes. Later checkpoints may use only some of them.
     *
     * @param writtenAt last change of the checkpoint that wrote it
     */
    public record Bundle(ObjectId id, int octets, int segments, int rows, ModSeq writtenAt) {}

    /**
     * Objects with the flags and mod-sequences of messages that changed after their bundle was
     * written.
     *
     * @param since the delta contains the changes after this one
     * @param writtenAt last change of the checkpoint that wrote it
     */
    public record Delta(List<ObjectId> parts, ModSeq since, long rows, ModSeq writtenAt) {
        public Delta {
            parts = List.copyOf(parts);
        }
    }
}
