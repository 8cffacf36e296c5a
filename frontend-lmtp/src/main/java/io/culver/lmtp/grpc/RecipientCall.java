package io.culver.lmtp.grpc;

import io.culver.model.MailError;
import io.culver.model.Optionals;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.FindRecipientResponse;
import io.culver.proto.routing.Nodes;
import java.util.Optional;

/** Asks the node of an address who has it. */
final class RecipientCall {
    private RecipientCall() {}

    /** Absent if nobody has the address. */
    static Optional<FindRecipientResponse> find(
            Nodes nodes, Calls calls, FindRecipientRequest request) {
        var node = DirectoryGrpc.newBlockingStub(nodes.ofKey(request.getAddress()));
        return Optionals.unless(
                MailError.NO_SUCH_ACCOUNT,
                () -> calls.read(() -> Calls.within(CallLimits.CALL, node).findRecipient(request)));
    }
}
