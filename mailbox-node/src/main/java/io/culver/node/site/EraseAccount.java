package io.culver.node.site;

import io.culver.model.LoginName;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "site erase",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        takesLong = true,
        atStandby = true,
        text = {
            "Deletes for good what this site keeps of a deleted account.",
            "A standby keeps it for its history, also after 'account delete --now' at the primary."
        })
public record EraseAccount(
        @Argument(label = "NAME", text = "The name that the account had.") LoginName account)
        implements Operation<SiteTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("erase-account").withAccount(account);
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        var _ = on.topic().standby().erase(account);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("mail of %s deleted for good at this site", account);
    }
}
