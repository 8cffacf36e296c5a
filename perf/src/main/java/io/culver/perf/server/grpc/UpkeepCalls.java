package io.culver.perf.server.grpc;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.proto.IdCodec;
import io.culver.proto.IndexCopyCodec;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.FindIndexRequest;
import io.culver.proto.mailbox.v1.IndexesGrpc;
import io.culver.proto.mailbox.v1.LossesRequest;
import io.culver.proto.mailbox.v1.SweepRequest;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.grpc.Channel;
import java.time.Duration;

/** Sweeps an account, and reads how far the purge of its index is. */
public record UpkeepCalls(Channel channel, AccountId account) {
    private static final Duration DEADLINE = Duration.ofMinutes(10);

    public void sweep() {
        var request = SweepRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        SweepingGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE).sweep(request);
    }

    /** The loss of which the index must be purged now. */
    public ModSeq dueLoss() {
        var request = LossesRequest.newBuilder().addAmong(IdCodec.encode(account)).build();
        var changes = ChangesGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE);
        return new ModSeq(changes.losses(request).getLostSeqs(0));
    }

    /** Has no files if there is no copy. */
    public IndexCopy copy() {
        var request = FindIndexRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        var indexes = IndexesGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE);
        return IndexCopyCodec.decode(indexes.find(request).getCopy());
    }
}
