package io.culver.node.admin.cluster;

import io.culver.model.Release;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Ends the rollback to the last release. Stored mail stays as it is. */
@Description(
        name = "cluster finalize-upgrade",
        audit = "finalize-upgrade",
        right = Right.SYSTEM,
        needs = Release.V0_8,
        atStandby = true,
        text = {
            "Ends the rollback to the last release, and lets Culver use the formats of this one. Also for one process.",
            "It cannot be undone: earlier releases refuse the store afterwards, and its later backups and packs.",
            "It is refused while a process is older, or a mailbox or search node does not answer. Finalize a standby before its primary.",
            "It is also refused while a process needs a connection without verified TLS outside culver.private-networks."
        })
public record FinalizeUpgrade() implements Operation<ClusterTopic, FinalizeUpgrade.Finalized> {
    /**
     * The result.
     *
     * @param changed false if the upgrade was finalized before
     */
    public record Finalized(String release, boolean changed) {}

    @Override
    public Finalized run(Call<ClusterTopic> on) {
        return new Finalized(Release.latest().toString(), on.topic().upgrade().finalizeNow());
    }

    @Override
    public void print(Finalized result, Output out) {
        if (result.changed()) {
            out.line(
                    "the upgrade to %s is finalized: earlier releases refuse this store",
                    result.release());
        } else {
            out.line("the upgrade to %s was finalized before", result.release());
        }
    }
}
