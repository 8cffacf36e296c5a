package io.culver.accounts.grpc;

import io.culver.accounts.throttle.AddressCounts;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.AddStrangerRequest;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.JudgeStrangerRequest;
import io.culver.proto.mailbox.v1.JudgeStrangerResponse;
import io.culver.proto.mailbox.v1.ListHeldRequest;
import io.culver.proto.mailbox.v1.ReleaseRequest;
import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The counts of the other nodes, by the service {@code Admission}. */
public final class GrpcThrottlePeers implements ThrottlePeers {
    /** A login waits for such a call. */
    private static final Duration LOGIN_CALL = Duration.ofSeconds(1);

    /** An operator's command waits for such a call. */
    private static final Duration OPERATOR_CALL = Duration.ofSeconds(2);

    private final Nodes nodes;
    private final Predicate<String> isThisNode;

    public GrpcThrottlePeers(Nodes nodes, Predicate<String> isThisNode) {
        this.nodes = nodes;
        this.isThisNode = isThisNode;
    }

    @Override
    public Optional<AddressCounts> ofAddress(String address) {
        return nodes.ring().nodeOfKey(address).filter(isThisNode.negate()).map(this::peer);
    }

    @Override
    public List<DelayedLogins.Register> all() {
        return nodes.ring().ready().stream()
                .filter(isThisNode.negate())
                .<DelayedLogins.Register>map(this::peer)
                .toList();
    }

    private Peer peer(String node) {
        return new Peer(nodes.at(node));
    }

    private record Peer(Channel node) implements AddressCounts, DelayedLogins.Register {
        @Override
        public LoginDelay delay(String address, ThrottleLimits limits) {
            return ThrottleCodec.decode(judge(address, limits).getVerdict());
        }

        @Override
        public Optional<Integer> failedUsers(String address) {
            return Optional.of(judge(address, ThrottleLimits.STANDARD).getFailedUsers())
                    .filter(it -> it > 0);
        }

        private JudgeStrangerResponse judge(String address, ThrottleLimits limits) {
            var request =
                    JudgeStrangerRequest.newBuilder()
                            .setAddress(address)
                            .setLimits(ThrottleCodec.encode(limits))
                            .build();
            return call(LOGIN_CALL, it -> it.judgeAddress(request));
        }

        @Override
        public boolean add(String address, String user, ThrottleLimits limits) {
            var request =
                    AddStrangerRequest.newBuilder()
                            .setUser(user)
                            .setAddress(address)
                            .setLimits(ThrottleCodec.encode(limits))
                            .build();
            return call(LOGIN_CALL, it -> it.addToAddress(request)).getCountsUsers();
        }

        @Override
        public List<DelayedLogins> list() {
            var response =
                    call(OPERATOR_CALL, it -> it.listHeld(ListHeldRequest.getDefaultInstance()));
            return response.getHeldList().stream().map(ThrottleCodec::decode).toList();
        }

        @Override
        public boolean release(String name) {
            var request = ReleaseRequest.newBuilder().setName(name).build();
            return call(OPERATOR_CALL, it -> it.release(request)).getReleased();
        }

        private <R> R call(Duration time, Function<AdmissionGrpc.AdmissionBlockingStub, R> call) {
            try {
                return call.apply(AdmissionGrpc.newBlockingStub(node).withDeadlineAfter(time));
            } catch (StatusRuntimeException failure) {
                String reason = "The node cannot be asked: " + failure.getStatus().getCode();
                throw new MailException(MailError.UNAVAILABLE, reason);
            }
        }
    }
}
