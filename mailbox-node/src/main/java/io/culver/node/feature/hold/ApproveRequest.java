package io.culver.node.feature.hold;

import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;

/** Fails with {@code PERMISSION_DENIED} for the person who has made the request. */
@Description(
        name = "hold approve",
        audit = "approve-hold-request",
        right = Right.HOLDS,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {
            "Approves another officer's request to release, search or export. Read it first in 'hold show'.",
            "They can then run exactly that command, once and within a week."
        })
public record ApproveRequest(
        @Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter,
        @Argument(label = "REQUEST", text = "The number of the request.") long request)
        implements Operation<HoldTopic, OpenRequest> {
    @Override
    public OpenRequest run(Call<HoldTopic> on) {
        Matter found = on.topic().matters().require(matter, on.caller());
        return OpenRequest.of(on.topic().approvals().approve(found, request, on.caller()));
    }

    @Override
    public void print(OpenRequest result, Output out) {
        out.line("%s", out.isJson() ? RecordJson.write(result) : result.line());
    }
}
