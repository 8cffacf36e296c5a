package io.culver.node.site;

import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.StoredFile;
import io.culver.node.site.link.Invitation;

/** Only the operator may make a store call another site. */
@Description(
        name = "site follow",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        takesLong = true,
        atStandby = true,
        text = {
            "Makes this site a standby: it copies everything, and then follows.",
            "Its store must be empty, or that of the former primary. Run it again if the address changes."
        })
public record FollowSite(
        @Argument(label = "HOST:PORT", text = "The primary's port for its standby.") String address,
        @Argument(option = "--invitation", label = "FILE", text = "What 'site add' has printed.")
                StoredFile invitation)
        implements Operation<SiteTopic, Operation.Done> {
    public FollowSite {
        OtherSite.requireAddress(address);
    }

    @Override
    public Audit audit() {
        return Audit.of("follow-site");
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        OtherSite.requireOperator(on.caller());
        Invitation read = OtherSite.read(on.topic(), invitation);
        return SiteTopic.calling(() -> {
            on.topic().standby().follow(address, read);
            return new Operation.Done();
        });
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("this site follows %s; 'culver site status' shows how far it is", address);
    }
}
