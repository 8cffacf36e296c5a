package io.culver.node.feature.standby;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Does not call the other site. */
@Description(
        name = "site status",
        audit = "show-site",
        right = Right.SYSTEM,
        reads = true,
        text = "Shows the role of this site, and up to which second the standby has everything.")
public record ShowSite() implements Operation<StandbyTopic, SiteStatus> {

    @Override
    public SiteStatus run(Call<StandbyTopic> on) {
        return SiteStatus.of(on.topic());
    }

    @Override
    public void print(SiteStatus result, Output out) {
        result.print(out);
    }
}
