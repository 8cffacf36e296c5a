package io.culver.node.feature.standby;

import io.culver.node.feature.standby.follower.StandbyCommands;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;

/** Succeeds if the site was promoted in this way before. */
@Description(
        name = "site promote",
        audit = "promote-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = {
            "Makes this standby the primary. After 'site demote' at the other site, nothing is lost.",
            "With --force, the latest changes may be missing, and you must keep users and MTAs from the other site.",
            "A rescue is then due. If the standby was paused, its administrators and webhooks wait for 'site confirm'."
        })
public record PromoteSite(
        @Argument(option = "--force", text = "Fails over without the primary.") boolean force,
        @Argument(
                        option = "--resync",
                        text =
                                "With --force: makes mail clients load all mail anew, for when no rescue will follow.")
                boolean resync)
        implements Operation<StandbyTopic, SiteStatus> {
    public PromoteSite {
        if (resync && !force) {
            throw new WrongUsage("--resync needs --force");
        }
    }

    @Override
    public SiteStatus run(Call<StandbyTopic> on) {
        StandbyCommands standby = on.topic().standby();
        StandbyTopic.calling(() -> force ? standby.force(resync) : standby.promote());
        return SiteStatus.of(on.topic());
    }

    @Override
    public void print(SiteStatus result, Output out) {
        result.print(out);
    }
}
