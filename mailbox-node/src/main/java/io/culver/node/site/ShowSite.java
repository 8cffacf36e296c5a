package io.culver.node.site;

import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Does not call the other site. */
@Description(
        name = "site status",
        right = Right.SYSTEM,
        reads = true,
        text = "Shows the role of this site, and up to which second the standby has everything.")
public record ShowSite() implements Operation<SiteTopic, SiteStatus> {

    @Override
    public Audit audit() {
        return Audit.of("show-site");
    }

    @Override
    public SiteStatus run(Call<SiteTopic> on) {
        return SiteStatus.of(on.topic());
    }

    @Override
    public void print(SiteStatus result, Output out) {
        result.print(out);
    }
}
