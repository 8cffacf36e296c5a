package io.culver.node.feature.standby;

import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;

/** Only the operator may make a store call another site. */
@Description(
        name = "site follow",
        audit = "follow-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = {
            "Makes this site a standby: it copies everything, and then follows.",
            "Its store must be empty, or that of the former primary. Run it again if the address changes."
        })
public record FollowSite(
        @Argument(label = "HOST:PORT", text = "The primary's port for its standby.") String address,
        @Argument(option = "--invitation", label = "FILE", text = "What 'site add' has printed.")
                StoredFile invitation,
        @Argument(
                        option = "--allow-plain",
                        text = "Follows an encrypted primary although this store is not encrypted.")
                boolean allowPlain)
        implements Operation<StandbyTopic, Operation.Done> {
    public FollowSite {
        OtherSite.requireAddress(address);
    }

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        OtherSite.requireOperator(on.caller());
        Invitation read = OtherSite.read(on.topic(), invitation);
        return StandbyTopic.calling(() -> {
            on.topic().standby().follow(address, read, allowPlain);
            return new Operation.Done();
        });
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("this site follows %s; 'culver site status' shows how far it is", address);
    }
}
