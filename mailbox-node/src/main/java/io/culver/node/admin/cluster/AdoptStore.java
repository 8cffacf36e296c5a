package io.culver.node.admin.cluster;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreNotes;
import io.culver.storage.Succession;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Changes nothing if the store was not restored. Fails with {@code CANNOT} while nodes serve the
 * former keyspace.
 */
@Description(
        name = "cluster adopt",
        audit = "adopt-store",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Declares a restored backup the original: logins, deliveries, webhooks, spam filter and waiting tasks continue.",
            "Stop the former installation first: its store then takes no more mail. Unlike 'account resync --all', this changes no account."
        })
public record AdoptStore(
        @Argument(
                        option = "--stop-former",
                        text =
                                "Stops the nodes that still use the former store. Not for a rehearsal.")
                boolean stopFormer,
        @Argument(
                        option = "--rehearsal",
                        text =
                                "Only opens the copy for logins and deliveries. It stays a copy, which changes nothing outside itself.")
                boolean rehearsal)
        implements Operation<ClusterTopic, AdoptStore.Adopted> {
    /** 'hold list' has the others. */
    private static final int LISTED = 1_000;

    public AdoptStore {
        if (stopFormer && rehearsal) {
            throw new WrongUsage("A rehearsal stops nothing: leave out --stop-former");
        }
    }

    public AdoptStore() {
        this(false, false);
    }

    /**
     * The outcome.
     *
     * @param sweepsFrom when the store begins to delete expired mail again
     * @param matters the first 1,000 with legal holds; none unless the caller is an officer
     * @param former the store that this one was restored from, if this call has found it
     */
    public record Adopted(
            boolean wasCopy,
            Optional<Instant> sweepsFrom,
            List<KeptMatter> matters,
            Optional<FormerStore> former) {}

    /**
     * A keyspace or directory.
     *
     * @param isRetired whether it takes no more mail
     */
    public record FormerStore(String place, boolean isRetired) {}

    /** A matter, and the number of its accounts. */
    public record KeptMatter(MatterName matter, long accounts) {}

    @Override
    public Adopted run(Call<ClusterTopic> on) {
        StoreCopy copy = on.topic().copy();
        boolean wasCopy = copy.since().isPresent();
        if (rehearsal) {
            copy.openForRehearsal();
            return new Adopted(wasCopy, Optional.empty(), List.of(), Optional.empty());
        }
        // The former store of a standby's copy may be the primary.
        Optional<FormerStore> former = copy.isHeld() ? Optional.empty() : retireFormer(on.topic());
        if (wasCopy) {
            copy.declareOriginal();
        }
        boolean isOfficer = on.caller().rights().contains(Right.HOLDS);
        return new Adopted(
                wasCopy,
                copy.sweepsFrom(),
                isOfficer ? matters(on.topic().holds()) : List.of(),
                former);
    }

    /**
     * A node of a cluster is easily forgotten. A second process on this machine is not, as it keeps
     * the ports on which mail arrives: beside it, this store is a rehearsal.
     */
    private Optional<FormerStore> retireFormer(ClusterTopic topic) {
        Optional<Succession.Former> former = topic.succession().retireFormer(stopFormer);
        if (former.filter(it -> it.use() == StoreNotes.Use.SERVED).isPresent()
                && topic.layout().get().kind() == StoreLayout.Kind.CASSANDRA) {
            throw new MailException(
                    MailError.CANNOT,
                    "Mailbox nodes still use the former keyspace %s, and mail that they take would be lost: stop them, or add --stop-former. For a rehearsal, add --rehearsal"
                            .formatted(former.get().place()));
        }
        return former.map(it -> new FormerStore(it.place(), it.isRetired()));
    }

    private static List<KeptMatter> matters(HoldStore holds) {
        return holds.matters().stream()
                .limit(LISTED)
                .map(it -> new KeptMatter(it.name(), holds.accounts(it).size()))
                .toList();
    }

    @Override
    public void print(Adopted result, Output out) {
        if (rehearsal && result.wasCopy()) {
            out.line("this copy is open for a rehearsal");
            return;
        }
        out.line(
                "%s",
                result.wasCopy()
                        ? "this store is the original now"
                        : "this store is not marked as a copy: it is the original, or adopted already; only if you have restored it from a snapshot or from a backup of 0.3 or earlier, run 'culver account resync --all'");
        if (result.former().isPresent()) {
            out.line(
                    result.former().get().isRetired()
                            ? "the former store %s takes no more mail"
                            : "the former store %s may still be in use; unless this is a rehearsal, repeat the command with --stop-former",
                    result.former().get().place());
        }
        if (result.wasCopy()) {
            out.note(
                    "accounts that are younger than the backup are missing: see 'culver recipient waiting'");
        }
        for (KeptMatter it : result.matters()) {
            out.line("accounts under legal hold for %s: %d", it.matter(), it.accounts());
        }
        if (result.sweepsFrom().isPresent()) {
            out.line(
                    "nothing is swept until %s: by then, place again each legal hold that 'culver hold list' lacks, or whose release you had cancelled",
                    result.sweepsFrom().get().truncatedTo(ChronoUnit.SECONDS));
        }
    }
}
