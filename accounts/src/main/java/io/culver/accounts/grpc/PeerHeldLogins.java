package io.culver.accounts.grpc;

import io.culver.accounts.limits.AccountLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.admission.HeldLogins;
import io.culver.proto.GuessCodec;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.ListHeldRequest;
import io.culver.proto.mailbox.v1.ReleaseRequest;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The login attempts that another node holds back. Methods fail with {@code UNAVAILABLE} if the
 * node does not respond, or if its version does not have these methods.
 */
public final class PeerHeldLogins implements HeldLogins.Register {
    private final Channel node;

    public PeerHeldLogins(Channel node) {
        this.node = node;
    }

    @Override
    public List<HeldLogins> held() {
        try {
            return calls().listHeld(ListHeldRequest.getDefaultInstance()).getHeldList().stream()
                    .map(GuessCodec::decode)
                    .toList();
        } catch (StatusRuntimeException e) {
            throw unavailable(e);
        }
    }

    @Override
    public boolean release(String name) {
        try {
            return calls().release(ReleaseRequest.newBuilder().setName(name).build()).getReleased();
        } catch (StatusRuntimeException e) {
            throw unavailable(e);
        }
    }

    private static MailException unavailable(StatusRuntimeException failure) {
        String reason = "The node cannot be asked: " + failure.getStatus().getCode();
        return new MailException(MailError.UNAVAILABLE, reason);
    }

    private AdmissionGrpc.AdmissionBlockingStub calls() {
        return AdmissionGrpc.newBlockingStub(node)
                .withDeadlineAfter(AccountLimits.PEER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
