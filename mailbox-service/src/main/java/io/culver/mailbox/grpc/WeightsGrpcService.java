package io.culver.mailbox.grpc;

import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.handover.OwnWeight;
import io.culver.mailbox.handover.Roster;
import io.culver.model.AccountId;
import io.culver.model.Release;
import io.culver.proto.IdCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.log.LogText;
import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.LeaveRequest;
import io.culver.proto.mailbox.v1.LeaveResponse;
import io.culver.proto.mailbox.v1.ListMovingRequest;
import io.culver.proto.mailbox.v1.ListMovingResponse;
import io.culver.proto.mailbox.v1.NameStoreRequest;
import io.culver.proto.mailbox.v1.NameStoreResponse;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.PreloadRequest;
import io.culver.proto.mailbox.v1.PreloadResponse;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Routes;
import io.culver.proto.routing.Weight;
import io.culver.proto.server.Unary;
import io.culver.proto.trust.Caller;
import io.culver.runtime.Waits;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The gRPC service {@code culver.mailbox.v1.Weights}. */
public final class WeightsGrpcService extends WeightsGrpc.WeightsImplBase {
    private static final Context.Key<Attributes> CONNECTION =
            Context.keyWithDefault("culver-connection", Attributes.EMPTY);
    private static final int NAME_LENGTH = 255;

    private final Roster roster;
    private final OwnWeight weight;
    private final AccountsInUse accounts;
    private final Ring ring;
    private final SameStore store;
    private final long started = System.nanoTime();

    public WeightsGrpcService(
            OwnWeight weight, AccountsInUse accounts, Ring ring, Roster roster, SameStore store) {
        this.store = store;
        this.roster = roster;
        this.weight = weight;
        this.accounts = accounts;
        this.ring = ring;
    }

    /** The service, which knows the connection of each call. */
    public ServerServiceDefinition definition() {
        return ServerInterceptors.intercept(this, new WithConnection());
    }

    private static final class WithConnection implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return Contexts.interceptCall(
                    Context.current().withValue(CONNECTION, call.getAttributes()),
                    call,
                    headers,
                    next);
        }
    }

    /** Needs no flow control: a node sends about 100 small messages when it joins or stops. */
    private record Follower(StreamObserver<NodeWeight> responses) implements OwnWeight.Follower {
        @Override
        public void changed(Weight weight) {
            responses.onNext(
                    NodeWeight.newBuilder()
                            .setPercent(weight.percent())
                            .setLeaving(weight.isLeaving())
                            .setWithdrawn(weight.isPassedOver())
                            .setRelease(Release.latest().number())
                            .build());
        }

        @Override
        public void ended() {
            responses.onCompleted();
        }
    }

    @Override
    public void follow(FollowWeightRequest request, StreamObserver<NodeWeight> responses) {
        var follower = new Follower(responses);
        Roster.Member member = member(request);
        if (responses instanceof ServerCallStreamObserver<NodeWeight> call) {
            call.setOnCancelHandler(() -> {
                weight.remove(follower);
                roster.remove(member);
            });
        }
        roster.add(member);
        weight.add(follower);
    }

    /** A caller that says nothing of itself is known by its connection. */
    private static Roster.Member member(FollowWeightRequest request) {
        Attributes connection = CONNECTION.get();
        String address =
                String.valueOf(connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)).replace("/", "");
        Caller caller = connection.get(Caller.KEY);
        return new Roster.Member(
                caller == null ? text(request.getRole(), "") : caller.name().role().toString(),
                text(request.getName(), address),
                text(request.getInstance(), address),
                VersionCodec.decode(request.getVersion()));
    }

    private static String text(String given, String otherwise) {
        return given.isEmpty() ? otherwise : LogText.of(given, NAME_LENGTH);
    }

    @Override
    public void leave(LeaveRequest request, StreamObserver<LeaveResponse> response) {
        roster.leave(request.getInstance());
        Unary.answer(response, LeaveResponse.getDefaultInstance());
    }

    @Override
    public void listMoving(ListMovingRequest request, StreamObserver<ListMovingResponse> response) {
        var answer =
                ListMovingResponse.newBuilder()
                        .setAccounts(accounts.count())
                        .setAgeMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started));
        accounts.prepareMove();
        Routes routes = ring.routes();
        String node = request.getNode();
        accounts.moving(
                        routes.with(node, joining(request.getFromPercent())),
                        routes.with(node, joining(request.getToPercent())))
                .getOrDefault(node, List.of())
                .forEach(it -> answer.addAccountIds(IdCodec.encode(it)));
        Unary.answer(response, answer.build());
    }

    @Override
    public void nameStore(NameStoreRequest request, StreamObserver<NameStoreResponse> response) {
        Unary.answer(response, store.answer());
    }

    private static Weight joining(int percent) {
        return new Weight(Math.clamp(percent, 0, Weight.FULL.percent()), false);
    }

    @Override
    public void preload(PreloadRequest request, StreamObserver<PreloadResponse> response) {
        List<AccountId> ids = request.getAccountIdsList().stream().map(IdCodec::accountId).toList();
        Deadline deadline = Context.current().getDeadline();
        long nanos =
                deadline == null
                        ? CallLimits.CALL.toNanos()
                        : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        Waits.until(() -> accounts.load(ids, System.nanoTime() + nanos));
        Unary.answer(response, PreloadResponse.getDefaultInstance());
    }
}
