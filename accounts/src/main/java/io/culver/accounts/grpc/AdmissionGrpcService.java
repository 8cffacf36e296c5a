package io.culver.accounts.grpc;

import io.culver.accounts.throttle.Throttle;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.AddStrangerRequest;
import io.culver.proto.mailbox.v1.AddStrangerResponse;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.EndAttemptRequest;
import io.culver.proto.mailbox.v1.EndAttemptResponse;
import io.culver.proto.mailbox.v1.JudgeStrangerRequest;
import io.culver.proto.mailbox.v1.JudgeStrangerResponse;
import io.culver.proto.mailbox.v1.ListHeldRequest;
import io.culver.proto.mailbox.v1.ListHeldResponse;
import io.culver.proto.mailbox.v1.ReleaseRequest;
import io.culver.proto.mailbox.v1.ReleaseResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/**
 * The gRPC service {@code culver.mailbox.v1.Admission}: the counts of this node, for other nodes,
 * and to end an attempt whose client has left while it waited.
 */
public final class AdmissionGrpcService extends AdmissionGrpc.AdmissionImplBase {
    private final Throttle throttle;

    public AdmissionGrpcService(Throttle throttle) {
        this.throttle = throttle;
    }

    @Override
    public void endAttempt(EndAttemptRequest request, StreamObserver<EndAttemptResponse> response) {
        throttle.end(
                ThrottleCodec.decode(request.getGuess(), request.getLimits()), Outcome.UNCHECKED);
        Unary.answer(response, EndAttemptResponse.getDefaultInstance());
    }

    @Override
    public void judgeAddress(
            JudgeStrangerRequest request, StreamObserver<JudgeStrangerResponse> response) {
        String address = ThrottleCodec.address(request.getAddress());
        var delay = throttle.addresses().delay(address, ThrottleCodec.decode(request.getLimits()));
        Unary.answer(
                response,
                JudgeStrangerResponse.newBuilder()
                        .setVerdict(ThrottleCodec.encode(delay))
                        .setFailedUsers(throttle.addresses().failedUsers(address).orElse(0))
                        .build());
    }

    @Override
    public void addToAddress(
            AddStrangerRequest request, StreamObserver<AddStrangerResponse> response) {
        throttle.addresses()
                .add(
                        ThrottleCodec.address(request.getAddress()),
                        ThrottleCodec.name(request.getUser()),
                        ThrottleCodec.decode(request.getLimits()));
        Unary.answer(response, AddStrangerResponse.newBuilder().setCountsUsers(true).build());
    }

    @Override
    public void listHeld(ListHeldRequest request, StreamObserver<ListHeldResponse> response) {
        Unary.answer(
                response,
                ListHeldResponse.newBuilder()
                        .addAllHeld(throttle.list().stream().map(ThrottleCodec::encode).toList())
                        .build());
    }

    @Override
    public void release(ReleaseRequest request, StreamObserver<ReleaseResponse> response) {
        boolean isReleased = throttle.release(ThrottleCodec.name(request.getName()));
        Unary.answer(response, ReleaseResponse.newBuilder().setReleased(isReleased).build());
    }
}
