package io.culver.proto.routing;

import io.culver.proto.VersionCodec;
import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.LeaveRequest;
import io.culver.proto.mailbox.v1.LeaveResponse;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * What a process tells each mailbox node about itself.
 *
 * @param instance tells it from other processes of that name, and from earlier ones
 */
public record Introduction(String role, String name, String instance) {
    private static final Duration GOODBYE = Duration.ofSeconds(2);

    FollowWeightRequest request() {
        return FollowWeightRequest.newBuilder()
                .setRole(role)
                .setName(name)
                .setInstance(instance)
                .setVersion(VersionCodec.OWN)
                .build();
    }

    /** Tells all nodes that this process stops as planned. */
    public void leave(Nodes nodes) throws InterruptedException {
        var request = LeaveRequest.newBuilder().setInstance(instance).build();
        List<Future<LeaveResponse>> calls = new ArrayList<>();
        for (String node : nodes.ring().ready()) {
            calls.add(
                    WeightsGrpc.newFutureStub(nodes.at(node))
                            .withDeadlineAfter(GOODBYE)
                            .leave(request));
        }
        for (Future<LeaveResponse> call : calls) {
            try {
                call.get();
            } catch (ExecutionException _) {
                // The node counts this process as lost.
            }
        }
    }
}
