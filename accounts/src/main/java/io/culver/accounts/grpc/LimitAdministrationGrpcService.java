package io.culver.accounts.grpc;

import io.culver.model.MailException;
import io.culver.model.admission.HeldLogins;
import io.culver.proto.GuessCodec;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The gRPC service {@code culver.mailbox.v1.LimitAdministration}. */
public final class LimitAdministrationGrpcService
        extends LimitAdministrationGrpc.LimitAdministrationImplBase {
    private final HeldLogins.Register here;
    private final Supplier<List<HeldLogins.Register>> otherNodes;

    public LimitAdministrationGrpcService(
            HeldLogins.Register here, Supplier<List<HeldLogins.Register>> otherNodes) {
        this.here = here;
        this.otherNodes = otherNodes;
    }

    @Override
    public void listHeldLogins(
            ListHeldLoginsRequest request, StreamObserver<ListHeldLoginsResponse> response) {
        List<HeldLogins> held = new ArrayList<>();
        int silent = forEachNode(node -> held.addAll(node.held()));
        var all = ListHeldLoginsResponse.newBuilder().setSilentNodes(silent);
        held.stream()
                .sorted(Comparator.comparingInt(HeldLogins::wrongPasswords).reversed())
                .limit(HeldLogins.Register.MAX)
                .forEach(each -> all.addHeld(GuessCodec.encode(each)));
        Unary.answer(response, all.build());
    }

    @Override
    public void releaseLogins(
            ReleaseLoginsRequest request, StreamObserver<ReleaseLoginsResponse> response) {
        String name = GuessCodec.name(request.getLogin());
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
    private int forEachNode(Consumer<HeldLogins.Register> action) {
        int silent = 0;
        for (var node : Stream.concat(Stream.of(here), otherNodes.get().stream()).toList()) {
            try {
                action.accept(node);
            } catch (MailException unavailable) {
                silent++;
            }
        }
        return silent;
    }
}
