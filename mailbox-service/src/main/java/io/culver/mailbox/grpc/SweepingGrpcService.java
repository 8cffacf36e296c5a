package io.culver.mailbox.grpc;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.mailbox.v1.ResumeReceiversRequest;
import io.culver.proto.mailbox.v1.ResumeReceiversResponse;
import io.culver.proto.mailbox.v1.SweepRequest;
import io.culver.proto.mailbox.v1.SweepResponse;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.mailbox.v1.TakesSlicesRequest;
import io.culver.proto.mailbox.v1.TakesSlicesResponse;
import io.culver.proto.server.Unary;
import io.culver.storage.codec.MasterKeys;
import io.grpc.stub.StreamObserver;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/** The gRPC service {@code culver.mailbox.v1.Sweeping}. */
public final class SweepingGrpcService extends SweepingGrpc.SweepingImplBase {
    private final Predicate<AccountId> sweeper;
    private final ObjIntConsumer<AccountId> receivers;
    private final boolean hasRounds;
    private final boolean readsBucket;
    private final MasterKeys masterKeys;

    /**
     * @param sweeper sweeps an account here, and returns whether anything was due
     * @param receivers begins to send what the receiver with a number waits for in an account's log
     */
    public SweepingGrpcService(
            Predicate<AccountId> sweeper,
            ObjIntConsumer<AccountId> receivers,
            boolean hasRounds,
            boolean readsBucket,
            MasterKeys masterKeys) {
        this.masterKeys = masterKeys;
        this.readsBucket = readsBucket;
        this.sweeper = sweeper;
        this.receivers = receivers;
        this.hasRounds = hasRounds;
    }

    @Override
    public void sweep(SweepRequest request, StreamObserver<SweepResponse> response) {
        boolean isSwept = sweeper.test(IdCodec.accountId(request.getAccountId()));
        Unary.answer(response, SweepResponse.newBuilder().setSwept(isSwept).build());
    }

    @Override
    public void resumeReceivers(
            ResumeReceiversRequest request, StreamObserver<ResumeReceiversResponse> response) {
        receivers.accept(IdCodec.accountId(request.getAccountId()), request.getReceiver());
        Unary.answer(response, ResumeReceiversResponse.getDefaultInstance());
    }

    @Override
    public void takesSlices(
            TakesSlicesRequest request, StreamObserver<TakesSlicesResponse> response) {
        Unary.answer(
                response,
                TakesSlicesResponse.newBuilder()
                        .setTakesSlices(hasRounds)
                        .setReadsBucket(readsBucket)
                        .addAllMasterKeys(masterKeys.inFile())
                        .setVersion(VersionCodec.OWN)
                        .build());
    }
}
