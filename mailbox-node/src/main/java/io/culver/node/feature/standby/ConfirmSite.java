package io.culver.node.feature.standby;

import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Succeeds if nothing is suspended. */
@Description(
        name = "site confirm",
        audit = "confirm-site",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Ends the suspension that follows the forced promotion of a paused standby.",
            "All administrators, webhooks, Sieve scripts for all users, and master users work again. Check them first."
        })
public record ConfirmSite() implements Operation<StandbyTopic, Operation.Done> {
    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        OtherSite.requireOperator(on.caller());
        SiteStore here = on.topic().node().here();
        here.site().current().require("run this command at the primary", SiteRole.PRIMARY);
        here.suspension().end();
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("nothing is suspended any more");
    }
}
