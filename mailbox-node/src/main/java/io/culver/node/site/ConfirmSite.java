package io.culver.node.site;

import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.site.link.SiteRole;
import io.culver.node.site.store.SiteStore;

/** Succeeds if nothing is suspended. */
@Description(
        name = "site confirm",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Ends the suspension that follows the forced promotion of a paused standby.",
            "All administrators, webhooks, Sieve scripts for all users, and master users work again. Check them first."
        })
public record ConfirmSite() implements Operation<SiteTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("confirm-site");
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        OtherSite.requireOperator(on.caller());
        SiteStore here = on.topic().node().here();
        var _ = here.site().current().require("run this command at the primary", SiteRole.PRIMARY);
        here.suspension().end();
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("nothing is suspended any more");
    }
}
