package io.culver.node.admin.cluster;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Changes nothing if the store is no copy. */
@Description(
        name = "cluster adopt",
        audit = "adopt-store",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Declares a restored backup the original: webhooks, spam filter and waiting tasks continue.",
            "Stop the former installation first. Unlike 'account resync --all', this changes no account."
        })
public record AdoptStore() implements Operation<ClusterTopic, AdoptStore.Adopted> {
    /** 'hold list' has the others. */
    private static final int LISTED = 1_000;

    /**
     * The outcome.
     *
     * @param sweepsFrom when the store begins to delete expired mail again
     * @param matters the first 1,000 with legal holds; none unless the caller is an officer
     */
    public record Adopted(
            boolean wasCopy, Optional<Instant> sweepsFrom, List<KeptMatter> matters) {}

    /** A matter, and the number of its accounts. */
    public record KeptMatter(MatterName matter, long accounts) {}

    @Override
    public Adopted run(Call<ClusterTopic> on) {
        StoreCopy copy = on.topic().copy();
        boolean wasCopy = copy.since().isPresent();
        if (wasCopy) {
            copy.declareOriginal();
        }
        boolean isOfficer = on.caller().rights().contains(Right.HOLDS);
        return new Adopted(
                wasCopy, copy.sweepsFrom(), isOfficer ? matters(on.topic().holds()) : List.of());
    }

    private static List<KeptMatter> matters(HoldStore holds) {
        return holds.matters().stream()
                .limit(LISTED)
                .map(it -> new KeptMatter(it.name(), holds.accounts(it).size()))
                .toList();
    }

    @Override
    public void print(Adopted result, Output out) {
        out.line(
                "%s",
                result.wasCopy()
                        ? "this store is the original now"
                        : "this store is not marked as a copy: it is the original, or adopted already; only if you have restored it from a snapshot or from a backup of 0.3 or earlier, run 'culver account resync --all'");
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
