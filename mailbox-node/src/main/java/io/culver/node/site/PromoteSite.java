package io.culver.node.site;

import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.WrongUsage;
import io.culver.node.site.standby.StandbyCommands;

/** Succeeds if the site was promoted in this way before. */
@Description(
        name = "site promote",
        right = Right.SYSTEM,
        needs = Release.V0_4,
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
                                "With --force: makes mail programs load all mail anew, for when no rescue will follow.")
                boolean resync)
        implements Operation<SiteTopic, SiteStatus> {
    public PromoteSite {
        if (resync && !force) {
            throw new WrongUsage("--resync needs --force");
        }
    }

    @Override
    public Audit audit() {
        return Audit.of("promote-site");
    }

    @Override
    public SiteStatus run(Call<SiteTopic> on) {
        StandbyCommands standby = on.topic().standby();
        var _ = SiteTopic.calling(() -> force ? standby.force(resync) : standby.promote());
        return SiteStatus.of(on.topic());
    }

    @Override
    public void print(SiteStatus result, Output out) {
        result.print(out);
    }
}
