package io.culver.node.feature.transfer.move;

import io.culver.accounts.intent.Claim;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.WholeState;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.memory.MemoryAccountLog;
import io.culver.mailbox.store.memory.MemorySnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an account could arrive, and whether that would lose anything of the deleted
 * account with its id. Both have the same keys, so the deleted one must go before the other is
 * written.
 *
 * <p>The log is kept in memory. Objects have random ids, and are stored beside those of the deleted
 * account until the end; in memory if its key is missing.
 */
public final class ArrivalCheck implements Arrival {
    private final Destination here;
    private final AccountLog log = new MemoryAccountLog();
    private final Set<ObjectId> existing = new HashSet<>();
    private final List<ObjectId> added = new ArrayList<>();

    private record Begun(
            AccountId account,
            AccountPart.Terms terms,
            Optional<EntryId> deleted,
            ArrivingLog log) {}

    /** Null before the beginning has arrived. */
    private @Nullable Begun begun;

    private boolean continuesDeleted;
    private SnapshotStore objects;

    /**
     * What is in the way.
     *
     * @param deleted the last change of the deleted account; zero if there is none
     * @param continuesDeleted whether the arriving account is known to have that change
     */
    public record Result(ModSeq deleted, boolean continuesDeleted) {}

    public ArrivalCheck(Destination here) {
        this.here = here;
        objects = here.store().snapshots();
    }

    @Override
    public void write(AccountPart part, Claim claim) {
        switch (part) {
            case AccountPart.Beginning it -> begin(it);
            case AccountPart.CheckpointObject it -> stage(it);
            case AccountPart.Entries it -> begun().log().append(it);
            case AccountPart.End it -> end(it);
            case AccountPart.Content _,
                    AccountPart.UidlPage _,
                    AccountPart.Row _,
                    AccountPart.Dropped _ -> {}
        }
    }

    private Begun begun() {
        Begun known = begun;
        if (known == null) {
            throw new MailException(MailError.INVALID, "The beginning of the account is missing");
        }
        return known;
    }

    private void begin(AccountPart.Beginning beginning) {
        if (begun != null) {
            throw new MailException(MailError.INVALID, "One account at a time");
        }
        AccountId id = beginning.account();
        begun =
                new Begun(
                        id,
                        beginning.terms(),
                        here.check(beginning),
                        new ArrivingLog(id, log, here));
        log.create(id, Head.EMPTY);
        if (here.owners().guard().lacksKey(id)) {
            objects = new MemorySnapshotStore();
        }
        existing.addAll(objects.list(id));
    }

    private void stage(AccountPart.CheckpointObject object) {
        AccountId id = begun().account();
        if (existing.add(object.id())) {
            added.add(object.id());
            objects.put(id, object.id(), object.octets());
        }
    }

    private void end(AccountPart.End end) {
        begun().log().finish(end);
        WholeState arriving = here.owners().wholeState(begun().account(), log, objects);
        here.check(end, begun().terms(), arriving.read().state());
        continuesDeleted = begun().deleted().filter(arriving::has).isPresent();
    }

    /** The outcome, after the last part. */
    public Result finish() {
        return new Result(
                begun().deleted().map(EntryId::seq).orElse(ModSeq.ZERO), continuesDeleted);
    }

    @Override
    public void discard(Claim claim) {
        if (added.isEmpty() || mayHaveArrived(begun().account())) {
            return;
        }
        // What a failure leaves is deleted with the deleted account, or by its next checkpoints.
        added.stream()
                .gather(Gatherers.windowFixed(MailboxLimits.IDS_PER_CALL))
                .forEach(some -> objects.delete(begun().account(), some));
        added.clear();
    }

    /** Another node may have written the account meanwhile, with these very objects. */
    private boolean mayHaveArrived(AccountId id) {
        return here.owners().guard().keeps(id)
                || here.store().accountLog().head(id).filter(it -> !it.isClosed()).isPresent();
    }
}
