package io.culver.search.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.Octets;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.IndexCopyCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.DropIndexRequest;
import io.culver.proto.mailbox.v1.FindIndexRequest;
import io.culver.proto.mailbox.v1.IndexesGrpc;
import io.culver.proto.mailbox.v1.InstallIndexRequest;
import io.culver.proto.mailbox.v1.PlanIndexRequest;
import io.culver.proto.mailbox.v1.ReadIndexRequest;
import io.culver.proto.mailbox.v1.ReadIndexResponse;
import io.culver.proto.mailbox.v1.WriteIndexRequest;
import io.culver.proto.routing.Nodes;
import io.culver.search.copy.CopyStore;
import io.culver.search.limits.SearchLimits;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Stores copies of indexes in the mailbox service over gRPC. */
public final class GrpcCopyStore implements CopyStore {
    private final Nodes mailbox;

    /** Calls these nodes of the mailbox service. */
    public GrpcCopyStore(Nodes mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public Found find(AccountId account) {
        var request = FindIndexRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        var found = ServiceCalls.read(() -> of(account).find(request));
        return new Found(
                version(found.getVersion()),
                found.hasCopy()
                        ? Optional.of(IndexCopyCodec.decode(found.getCopy()))
                        : Optional.empty());
    }

    @Override
    public Optional<Plan> plan(AccountId account, Optional<UUID> version, List<DataSize> sizes) {
        var request =
                PlanIndexRequest.newBuilder()
                        .setAllowsBucket(true)
                        .setAccountId(IdCodec.encode(account));
        version.ifPresent(it -> request.setVersion(IdCodec.encode(it)));
        sizes.forEach(size -> request.addFilesBuilder().setOctets(size.octets()));
        var plan = ServiceCalls.change(() -> of(account).plan(request.build()));
        return version(plan.getVersion())
                .map(it ->
                        new Plan(it, plan.getBlobIdsList().stream().map(IdCodec::blobId).toList()));
    }

    @Override
    public void write(AccountId account, BlobId blob, long offset, Octets piece) {
        var request =
                WriteIndexRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setBlobId(IdCodec.encode(blob))
                        .setOffset(offset)
                        .setOctets(OctetsCodec.encode(piece))
                        .build();
        ServiceCalls.change(() -> bounded(mailbox.any(), SearchLimits.MAILBOX_CALL).write(request));
    }

    @Override
    public Optional<UUID> install(AccountId account, UUID version, IndexCopy copy) {
        var request =
                InstallIndexRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setVersion(IdCodec.encode(version))
                        .setCopy(IndexCopyCodec.encode(copy))
                        .build();
        return version(ServiceCalls.change(() -> of(account).install(request)).getVersion());
    }

    @Override
    public void read(AccountId account, BlobId blob, DataSize size, Sink sink) throws IOException {
        var request =
                ReadIndexRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setBlobId(IdCodec.encode(blob))
                        .setOctets(size.octets())
                        .build();
        try {
            Iterator<ReadIndexResponse> pieces =
                    bounded(mailbox.any(), SearchLimits.COPY_CALL).read(request);
            while (pieces.hasNext()) {
                sink.accept(OctetsCodec.decode(pieces.next().getOctets()));
            }
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromRead(e);
        }
    }

    @Override
    public Octets readChunk(AccountId account, BlobId blob, DataSize size, long offset) {
        var request =
                ReadIndexRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setBlobId(IdCodec.encode(blob))
                        .setOctets(size.octets())
                        .setChunkOffset(offset)
                        .build();
        var stub =
                IndexesGrpc.newBlockingV2Stub(mailbox.any())
                        .withWaitForReady()
                        .withDeadlineAfter(SearchLimits.QUERY_TIME);
        List<Octets> chunks = new ArrayList<>();
        Responses.takeAll(
                stub.read(request),
                SearchLimits.QUERY_TIME,
                response -> chunks.add(OctetsCodec.decode(response.getOctets())));
        return chunks.isEmpty() ? Octets.EMPTY : chunks.getFirst();
    }

    @Override
    public void drop(AccountId account, Optional<UUID> version) {
        var request = DropIndexRequest.newBuilder().setAccountId(IdCodec.encode(account));
        version.ifPresent(it -> request.setVersion(IdCodec.encode(it)));
        ServiceCalls.change(() -> of(account).drop(request.build()));
    }

    private static Optional<UUID> version(ByteString octets) {
        return octets.isEmpty() ? Optional.empty() : Optional.of(IdCodec.uuid(octets));
    }

    private IndexesGrpc.IndexesBlockingStub of(AccountId account) {
        return bounded(mailbox.of(account), SearchLimits.MAILBOX_CALL);
    }

    private static IndexesGrpc.IndexesBlockingStub bounded(Channel channel, Duration deadline) {
        return IndexesGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }
}
