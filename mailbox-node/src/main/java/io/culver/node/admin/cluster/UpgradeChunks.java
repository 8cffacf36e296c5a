package io.culver.node.admin.cluster;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.storage.Base64Mark;

/** Sets the {@link Base64Mark}. Stored mail stays as it is. */
@Description(
        name = "cluster upgrade-chunks",
        audit = "upgrade-chunks",
        right = Right.SYSTEM,
        needs = Release.V0_7,
        atStandby = true,
        text = {
            "Stores new mail in a format that downloads faster. Stores that 0.7 has created use it already.",
            "It cannot be undone: earlier versions refuse the store afterwards, and its later backups."
        })
public record UpgradeChunks() implements Operation<ClusterTopic, UpgradeChunks.UpgradedChunks> {
    /** Whether the store had the old format until now. */
    public record UpgradedChunks(boolean isChanged) {}

    @Override
    public UpgradedChunks run(Call<ClusterTopic> on) {
        Base64Mark mark = on.topic().blobs().base64Mark().orElseThrow();
        if (mark.isSet()) {
            return new UpgradedChunks(false);
        }
        // An earlier version that still runs would take the new mail for damaged.
        if (!on.topic().peers().areAllReady()) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "a mailbox node is not ready, and may run an earlier version: see 'culver cluster check'");
        }
        on.topic().peers().require(Release.V0_7, "The upgrade"); // of one that is ready only now
        mark.set();
        return new UpgradedChunks(true);
    }

    @Override
    public void print(UpgradedChunks result, Output out) {
        out.line(
                "%s",
                result.isChanged()
                        ? "new mail gets the new format; other nodes follow within a minute"
                        : "the store has the new format already");
    }
}
