package io.culver.imap.grpc;

import io.culver.imap.admission.OwnThrottle;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.mailbox.v1.AddStrangerRequest;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.BeginAttemptRequest;
import io.culver.proto.mailbox.v1.EndAttemptRequest;
import io.culver.proto.mailbox.v1.EndAttemptResponse;
import io.culver.proto.mailbox.v1.JudgeStrangerRequest;
import io.culver.proto.routing.Nodes;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Throttles logins by the service {@code Admission}, for nodes of version 0.2. If a node does not
 * answer, or is of version 0.1, which lacks the service, this front end counts by itself.
 */
final class AdmissionCalls {
    private final Nodes nodes;
    private final OwnThrottle own;
    private final Counter unshared;

    AdmissionCalls(Nodes nodes, OwnThrottle own, MeterRegistry meters) {
        this.nodes = nodes;
        this.own = own;
        this.unshared = meters.counter("imap_unshared_guesses_total");
    }

    /** Begins an attempt, which must be ended unless it is rejected. */
    LoginDelay begin(LoginAttempt attempt) {
        var request =
                BeginAttemptRequest.newBuilder()
                        .setGuess(ThrottleCodec.encode(attempt))
                        .setLimits(ThrottleCodec.encode(attempt.limits()))
                        .build();
        LoginDelay ofUser =
                shared(() -> at(attempt.user()).beginAttempt(request))
                        .map(response -> ThrottleCodec.decode(response.getVerdict()))
                        .orElseGet(() -> own.begin(attempt));
        if (ofUser.isRejected() || ofUser.skipsAddress()) {
            return ofUser;
        }
        LoginDelay ofAddress = delayOfAddress(attempt);
        if (ofAddress.isRejected()) {
            end(attempt, Outcome.UNCHECKED);
        }
        return ofUser.max(ofAddress);
    }

    private LoginDelay delayOfAddress(LoginAttempt attempt) {
        var request =
                JudgeStrangerRequest.newBuilder()
                        .setAddress(attempt.address())
                        .setLimits(ThrottleCodec.encode(attempt.limits()))
                        .build();
        return shared(() -> at(attempt.address()).judgeStranger(request))
                .map(response -> ThrottleCodec.decode(response.getVerdict()))
                .orElseGet(() -> own.delayOfAddress(attempt));
    }

    /** Ends an attempt. Waits for the nodes only if it must count a wrong password. */
    void end(LoginAttempt attempt, Outcome outcome) {
        var request =
                EndAttemptRequest.newBuilder()
                        .setGuess(ThrottleCodec.encode(attempt))
                        .setLimits(ThrottleCodec.encode(attempt.limits()))
                        .setOutcome(ThrottleCodec.encode(outcome))
                        .build();
        boolean isNewHere = own.end(attempt, outcome);
        if (outcome != Outcome.WRONG) {
            AdmissionGrpc.newStub(nodes.ofKey(attempt.user()))
                    .withDeadlineAfter(CallLimits.CALL)
                    .endAttempt(request, new Ignored());
        } else if (shared(() -> at(attempt.user()).endAttempt(request).getStranger())
                .orElse(isNewHere)) {
            addToAddress(attempt);
        }
    }

    private void addToAddress(LoginAttempt attempt) {
        var request =
                AddStrangerRequest.newBuilder()
                        .setAddress(attempt.address())
                        .setLimits(ThrottleCodec.encode(attempt.limits()))
                        .build();
        if (shared(() -> at(attempt.address()).addStranger(request)).isEmpty()) {
            own.addToAddress(attempt);
        }
    }

    /** The node that counts for this user or address. */
    private AdmissionGrpc.AdmissionBlockingStub at(String name) {
        return AdmissionGrpc.newBlockingStub(nodes.ofKey(name))
                .withDeadlineAfter(FrontendLimits.ADMISSION_CALL);
    }

    /** Empty if the call fails. */
    private <T> Optional<T> shared(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (StatusRuntimeException unavailable) {
            unshared.increment();
            return Optional.empty();
        }
    }

    private static final class Ignored implements StreamObserver<EndAttemptResponse> {
        @Override
        public void onNext(EndAttemptResponse response) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
