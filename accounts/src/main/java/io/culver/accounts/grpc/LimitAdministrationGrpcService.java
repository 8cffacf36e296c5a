package io.culver.accounts.grpc;

import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.MailException;
import io.culver.model.login.DelayedLogins;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.LimitAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListHeldLoginsRequest;
import io.culver.proto.mailbox.v1.ListHeldLoginsResponse;
import io.culver.proto.mailbox.v1.ReleaseLoginsRequest;
import io.culver.proto.mailbox.v1.ReleaseLoginsResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The gRPC service {@code culver.mailbox.v1.LimitAdministration}. */
public final class LimitAdministrationGrpcService
        extends LimitAdministrationGrpc.LimitAdministrationImplBase {
    private final DelayedLogins.Register here;
    private final ThrottlePeers peers;

    public LimitAdministrationGrpcService(DelayedLogins.Register here, ThrottlePeers peers) {
        this.here = here;
        this.peers = peers;
    }

    @Override
    public void listHeldLogins(
            ListHeldLoginsRequest request, StreamObserver<ListHeldLoginsResponse> response) {
        List<DelayedLogins> held = new ArrayList<>();
        int silent = forEachNode(node -> held.addAll(node.list()));
        var all = ListHeldLoginsResponse.newBuilder().setSilentNodes(silent);
        held.stream()
                .sorted(Comparator.comparingInt(DelayedLogins::wrongPasswords).reversed())
                .limit(DelayedLogins.Register.MAX)
                .forEach(each -> all.addHeld(ThrottleCodec.encode(each)));
        Unary.answer(response, all.build());
    }

    @Override
    public void releaseLogins(
            ReleaseLoginsRequest request, StreamObserver<ReleaseLoginsResponse> response) {
        String name = ThrottleCodec.name(request.getLogin());
        List<Boolean> released = new ArrayList<>();
        int silent = forEachNode(node -> released.add(node.release(name)));
        Unary.answer(
                response,
                ReleaseLoginsResponse.newBuilder()
                        .setReleased(released.contains(true))
                        .setSilentNodes(silent)
                        .build());
    }

    /** Returns the number of nodes that did not respond. */
    private int forEachNode(Consumer<DelayedLogins.Register> action) {
        int silent = 0;
        for (var node : Stream.concat(Stream.of(here), peers.all().stream()).toList()) {
            try {
                action.accept(node);
            } catch (MailException unavailable) {
                silent++;
            }
        }
        return silent;
    }
}
