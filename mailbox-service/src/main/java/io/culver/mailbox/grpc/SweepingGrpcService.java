package io.culver.mailbox.grpc;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.SweepRequest;
import io.culver.proto.mailbox.v1.SweepResponse;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.mailbox.v1.TakesSlicesRequest;
import io.culver.proto.mailbox.v1.TakesSlicesResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.function.Predicate;

/** The gRPC service {@code culver.mailbox.v1.Sweeping}. */
public final class SweepingGrpcService extends SweepingGrpc.SweepingImplBase {
    private final Predicate<AccountId> sweeper;
    private final boolean hasRounds;
    private final boolean readsBucket;

    /**
     * @param sweeper sweeps an account here, and returns whether anything was due
     */
    public SweepingGrpcService(
            Predicate<AccountId> sweeper, boolean hasRounds, boolean readsBucket) {
        this.readsBucket = readsBucket;
        this.sweeper = sweeper;
        this.hasRounds = hasRounds;
    }

    @Override
    public void sweep(SweepRequest request, StreamObserver<SweepResponse> response) {
        boolean isSwept = sweeper.test(IdCodec.accountId(request.getAccountId()));
        Unary.answer(response, SweepResponse.newBuilder().setSwept(isSwept).build());
    }

    @Override
    public void takesSlices(
            TakesSlicesRequest request, StreamObserver<TakesSlicesResponse> response) {
        Unary.answer(
                response,
                TakesSlicesResponse.newBuilder()
                        .setTakesSlices(hasRounds)
                        .setReadsBucket(readsBucket)
                        .build());
    }
}
