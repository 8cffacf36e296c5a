package io.culver.proto.routing;

import io.culver.model.Release;
import io.culver.proto.VersionCodec;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.ExpandGroupRequest;
import io.culver.proto.mailbox.v1.LeaveRequest;
import io.culver.proto.mailbox.v1.LossesRequest;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.mailbox.v1.TakesSlicesRequest;
import io.culver.proto.mailbox.v1.TakesSlicesResponse;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Predicate;

/**
 * Finds out whether a mailbox node is older than {@link Release#OLDEST_NEIGHBOUR}. Such nodes
 * report their version only to other mailbox nodes, so the other roles recognize them by a method
 * that they lack.
 *
 * <p>The calls change nothing. They have no deadline: a node that hangs is judged when it
 * continues.
 *
 * @param role of this process, which decides what it may call
 * @param usesTls whether the node checks that role
 */
record ReleaseProbe(
        Channel node,
        String role,
        boolean usesTls,
        Runnable ifRecent,
        Runnable ifUnknown,
        Runnable ifTooOld) {
    void start() {
        // Each role may call this method of 0.6. The request names no process, so none leaves.
        WeightsGrpc.newStub(node)
                .leave(
                        LeaveRequest.getDefaultInstance(),
                        new Answer<>(_ -> true, ifRecent, this::askForFifthRelease));
    }

    private void askForFifthRelease() {
        if (role.equals("mailbox")) {
            SweepingGrpc.newStub(node)
                    .takesSlices(
                            TakesSlicesRequest.getDefaultInstance(),
                            lastAnswer(ReleaseProbe::isRecent));
        } else if (role.equals("search")) {
            ChangesGrpc.newStub(node)
                    .losses(LossesRequest.getDefaultInstance(), lastAnswer(_ -> true));
        } else if (role.equals("lmtp") || !usesTls) {
            var request = ExpandGroupRequest.newBuilder().setAddress("probe@invalid").build();
            DirectoryGrpc.newStub(node).expandGroup(request, lastAnswer(_ -> true));
        } else {
            // The other front ends may call no method of 0.5. A refusal would look like an attack.
            ifUnknown.run();
        }
    }

    private static boolean isRecent(TakesSlicesResponse report) {
        return VersionCodec.decode(report.getVersion())
                .map(Release::of)
                .filter(it -> !it.isBefore(Release.OLDEST_NEIGHBOUR))
                .isPresent();
    }

    private <R> Answer<R> lastAnswer(Predicate<R> isRecent) {
        return new Answer<>(isRecent, ifRecent, ifTooOld);
    }

    /**
     * Only a response or an unknown method can show that a node is older; no other failure does.
     */
    private record Answer<R>(Predicate<R> isRecent, Runnable ifRecent, Runnable ifOlder)
            implements StreamObserver<R> {
        @Override
        public void onNext(R response) {
            (isRecent.test(response) ? ifRecent : ifOlder).run();
        }

        @Override
        public void onError(Throwable failure) {
            boolean isUnknown =
                    Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED;
            (isUnknown ? ifOlder : ifRecent).run();
        }

        @Override
        public void onCompleted() {}
    }
}
