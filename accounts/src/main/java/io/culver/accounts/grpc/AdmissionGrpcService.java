package io.culver.accounts.grpc;

import io.culver.model.admission.GuessMemory;
import io.culver.proto.GuessCodec;
import io.culver.proto.mailbox.v1.AddStrangerRequest;
import io.culver.proto.mailbox.v1.AddStrangerResponse;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.BeginAttemptRequest;
import io.culver.proto.mailbox.v1.BeginAttemptResponse;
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

/** The gRPC service {@code culver.mailbox.v1.Admission}. */
public final class AdmissionGrpcService extends AdmissionGrpc.AdmissionImplBase {
    private final GuessMemory guesses;

    public AdmissionGrpcService(GuessMemory guesses) {
        this.guesses = guesses;
    }

    @Override
    public void beginAttempt(
            BeginAttemptRequest request, StreamObserver<BeginAttemptResponse> response) {
        var verdict =
                guesses.begin(
                        GuessCodec.decode(request.getGuess()),
                        GuessCodec.decode(request.getLimits()));
        Unary.answer(
                response,
                BeginAttemptResponse.newBuilder().setVerdict(GuessCodec.encode(verdict)).build());
    }

    @Override
    public void endAttempt(EndAttemptRequest request, StreamObserver<EndAttemptResponse> response) {
        boolean isStranger =
                guesses.end(
                        GuessCodec.decode(request.getGuess()),
                        GuessCodec.decode(request.getOutcome()),
                        GuessCodec.decode(request.getLimits()));
        Unary.answer(response, EndAttemptResponse.newBuilder().setStranger(isStranger).build());
    }

    @Override
    public void judgeStranger(
            JudgeStrangerRequest request, StreamObserver<JudgeStrangerResponse> response) {
        var verdict =
                guesses.judgeStranger(
                        GuessCodec.address(request.getAddress()),
                        GuessCodec.decode(request.getLimits()));
        Unary.answer(
                response,
                JudgeStrangerResponse.newBuilder().setVerdict(GuessCodec.encode(verdict)).build());
    }

    @Override
    public void addStranger(
            AddStrangerRequest request, StreamObserver<AddStrangerResponse> response) {
        guesses.addStranger(
                GuessCodec.address(request.getAddress()), GuessCodec.decode(request.getLimits()));
        Unary.answer(response, AddStrangerResponse.getDefaultInstance());
    }

    @Override
    public void listHeld(ListHeldRequest request, StreamObserver<ListHeldResponse> response) {
        Unary.answer(
                response,
                ListHeldResponse.newBuilder()
                        .addAllHeld(guesses.held().stream().map(GuessCodec::encode).toList())
                        .build());
    }

    @Override
    public void release(ReleaseRequest request, StreamObserver<ReleaseResponse> response) {
        boolean isReleased = guesses.release(GuessCodec.name(request.getName()));
        Unary.answer(response, ReleaseResponse.newBuilder().setReleased(isReleased).build());
    }
}
