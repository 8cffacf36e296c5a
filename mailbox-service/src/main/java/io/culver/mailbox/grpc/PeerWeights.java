package io.culver.mailbox.grpc;

import io.culver.mailbox.handover.OtherNodes;
import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.ListMovingRequest;
import io.culver.proto.mailbox.v1.ListMovingResponse;
import io.culver.proto.mailbox.v1.PreloadRequest;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Routes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the service {@code culver.mailbox.v1.Weights} of other nodes. */
public final class PeerWeights implements OtherNodes {
    private static final Logger log = LoggerFactory.getLogger(PeerWeights.class);

    private final Nodes nodes;
    private final Supplier<Optional<String>> ownName;

    public PeerWeights(Nodes nodes, Supplier<Optional<String>> ownName) {
        this.nodes = nodes;
        this.ownName = ownName;
    }

    @Override
    public Routes routes() {
        return nodes.ring().routes();
    }

    @Override
    public Optional<String> ownName() {
        return ownName.get();
    }

    @Override
    public List<Offer> offers(Set<String> others, String joining, int from, int to, long end) {
        var request =
                ListMovingRequest.newBuilder()
                        .setNode(joining)
                        .setFromPercent(from)
                        .setToPercent(to)
                        .build();
        List<Future<ListMovingResponse>> calls = new ArrayList<>();
        others.forEach(node -> calls.add(stub(node, end).listMoving(request)));
        return answers(calls).stream().map(PeerWeights::decode).toList();
    }

    private static Offer decode(ListMovingResponse response) {
        return new Offer(
                response.getAccountIdsList().stream().map(IdCodec::accountId).toList(),
                response.getAccounts(),
                Duration.ofMillis(response.getAgeMillis()));
    }

    @Override
    public void preload(Map<String, List<AccountId>> accounts, long end) {
        var _ =
                answers(
                        accounts.entrySet().stream()
                                .map(it -> stub(it.getKey(), end).preload(encode(it.getValue())))
                                .toList());
    }

    private static PreloadRequest encode(List<AccountId> accounts) {
        var request = PreloadRequest.newBuilder();
        accounts.forEach(it -> request.addAccountIds(IdCodec.encode(it)));
        return request.build();
    }

    private WeightsGrpc.WeightsFutureStub stub(String node, long end) {
        return WeightsGrpc.newFutureStub(nodes.at(node))
                .withDeadlineAfter(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private static <T> List<T> answers(List<? extends Future<T>> calls) {
        List<T> answers = new ArrayList<>();
        for (Future<T> call : calls) {
            try {
                answers.add(call.get());
            } catch (ExecutionException failure) {
                log.atDebug().setCause(failure).log("A node takes no part in a step of a handover");
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return answers;
    }
}
