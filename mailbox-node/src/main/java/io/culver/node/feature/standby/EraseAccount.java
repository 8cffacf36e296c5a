package io.culver.node.feature.standby;

import io.culver.model.LoginName;
import io.culver.node.feature.standby.follower.SiteErasure;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/**
 * Fails with {@code NO_SUCH_ACCOUNT}; {@code CANNOT} if it is not certain which account is meant.
 */
@Description(
        name = "site erase",
        audit = "erase-account",
        right = Right.SYSTEM,
        orRights = Right.ACCOUNTS,
        takesLong = true,
        atStandby = true,
        text = {
            "Orders the erasure of what this site keeps of a deleted account.",
            "A standby keeps it for its history, also after 'account delete --now' at the primary.",
            "At a primary, the right accounts suffices for the accounts of your domains."
        })
public record EraseAccount(
        @Argument(label = "NAME", text = "The name that the account had.") LoginName account,
        @Argument(
                        option = "--id",
                        label = "ID",
                        text = "The account's id, if several have had the name.")
                Optional<String> id)
        implements Operation<StandbyTopic, Operation.Done> {

    @Override
    public boolean deletesForGood() {
        return true;
    }

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        var erasure =
                new SiteErasure(
                        on.topic().node(),
                        on.caller().rights().contains(Right.HOLDS),
                        on.caller().rights().contains(Right.SYSTEM),
                        on::hides);
        Audit.logErasure(
                on.caller(), account, StandbyTopic.calling(() -> erasure.erase(account, id)));
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        // A legal hold defers the erasure, and the caller may not know of holds.
        out.line("account %s deleted for good at this site; erasure of its mail ordered", account);
    }
}
