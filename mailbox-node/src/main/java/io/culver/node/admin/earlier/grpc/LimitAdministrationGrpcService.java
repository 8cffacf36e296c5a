package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.throttle.HeldLogins;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.login.DelayedLogins;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.LimitAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListHeldLoginsRequest;
import io.culver.proto.mailbox.v1.ListHeldLoginsResponse;
import io.culver.proto.mailbox.v1.ReleaseLoginsRequest;
import io.culver.proto.mailbox.v1.ReleaseLoginsResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/** The gRPC service {@code culver.mailbox.v1.LimitAdministration}. */
public final class LimitAdministrationGrpcService
        extends LimitAdministrationGrpc.LimitAdministrationImplBase {
    private final HeldLogins logins;

    public LimitAdministrationGrpcService(DelayedLogins.Register here, ThrottlePeers peers) {
        this.logins = new HeldLogins(here, peers);
    }

    @Override
    public void listHeldLogins(
            ListHeldLoginsRequest request, StreamObserver<ListHeldLoginsResponse> response) {
        var held = logins.list(_ -> true);
        var all = ListHeldLoginsResponse.newBuilder().setSilentNodes(held.silentNodes());
        held.value().forEach(each -> all.addHeld(ThrottleCodec.encode(each)));
        Unary.answer(response, all.build());
    }

    @Override
    public void releaseLogins(
            ReleaseLoginsRequest request, StreamObserver<ReleaseLoginsResponse> response) {
        String name = ThrottleCodec.name(request.getLogin());
        var released = logins.release(name);
        Unary.answer(
                response,
                ReleaseLoginsResponse.newBuilder()
                        .setReleased(released.value())
                        .setSilentNodes(released.silentNodes())
                        .build());
    }
}
