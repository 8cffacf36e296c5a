package io.culver.node.feature.hold;

import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;

/** Fails with {@code PERMISSION_DENIED} for an officer who has neither made nor approved it. */
@Description(
        name = "hold withdraw",
        audit = "withdraw-hold-request",
        right = Right.HOLDS,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {
            "Withdraws a request that you have made or approved, unless its work has begun.",
            "Any officer of the matter can decline a waiting request in this way."
        })
public record WithdrawRequest(
        @Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter,
        @Argument(label = "REQUEST", text = "The number of the request.") long request)
        implements Operation<HoldTopic, WithdrawRequest.Withdrawn> {
    /** What can no longer be approved or carried out. */
    public record Withdrawn(long request, HoldRequest.Purpose purpose) {}

    @Override
    public Withdrawn run(Call<HoldTopic> on) {
        Matter found = on.topic().matters().require(matter, on.caller());
        return new Withdrawn(
                request, on.topic().approvals().withdraw(found, request, on.caller()).purpose());
    }

    @Override
    public void print(Withdrawn result, Output out) {
        out.line(
                "%s",
                out.isJson() ? RecordJson.write(result) : "request " + request + " is withdrawn");
    }
}
