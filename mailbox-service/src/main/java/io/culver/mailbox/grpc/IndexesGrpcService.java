package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.store.encryption.SearchKeys;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.IndexCopyCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.DropIndexRequest;
import io.culver.proto.mailbox.v1.DropIndexResponse;
import io.culver.proto.mailbox.v1.FindIndexRequest;
import io.culver.proto.mailbox.v1.FindIndexResponse;
import io.culver.proto.mailbox.v1.IndexEncryptionRequest;
import io.culver.proto.mailbox.v1.IndexEncryptionResponse;
import io.culver.proto.mailbox.v1.IndexKeyRequest;
import io.culver.proto.mailbox.v1.IndexKeyResponse;
import io.culver.proto.mailbox.v1.IndexesGrpc;
import io.culver.proto.mailbox.v1.InstallIndexRequest;
import io.culver.proto.mailbox.v1.InstallIndexResponse;
import io.culver.proto.mailbox.v1.PlanIndexRequest;
import io.culver.proto.mailbox.v1.PlanIndexResponse;
import io.culver.proto.mailbox.v1.ReadIndexRequest;
import io.culver.proto.mailbox.v1.ReadIndexResponse;
import io.culver.proto.mailbox.v1.WriteIndexRequest;
import io.culver.proto.mailbox.v1.WriteIndexResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The gRPC service {@code culver.mailbox.v1.Indexes}. */
public final class IndexesGrpcService extends IndexesGrpc.IndexesImplBase {
    private final IndexCopies copies;
    private final SearchKeys keys;
    private final Streaming streaming;

    public IndexesGrpcService(IndexCopies copies, SearchKeys keys, Streaming streaming) {
        this.copies = copies;
        this.keys = keys;
        this.streaming = streaming;
    }

    @Override
    public void find(FindIndexRequest request, StreamObserver<FindIndexResponse> response) {
        IndexCopies.Found found = copies.find(IdCodec.accountId(request.getAccountId()));
        var answer = FindIndexResponse.newBuilder().setVersion(encode(found.version()));
        found.copy().ifPresent(copy -> answer.setCopy(IndexCopyCodec.encode(copy)));
        Unary.answer(response, answer.build());
    }

    @Override
    public void plan(PlanIndexRequest request, StreamObserver<PlanIndexResponse> response) {
        if (request.getFilesCount() > MailboxLimits.INDEX_FILES) {
            throw MailboxLimit.INDEX_FILES.refusal();
        }
        List<DataSize> sizes =
                request.getFilesList().stream()
                        .map(file -> NumberCodec.size(file.getOctets()))
                        .toList();
        Optional<IndexCopies.Plan> plan =
                copies.plan(
                        IdCodec.accountId(request.getAccountId()),
                        version(request.getVersion()),
                        sizes);
        var answer = PlanIndexResponse.newBuilder();
        plan.ifPresent(it -> {
            answer.setVersion(IdCodec.encode(it.version()));
            it.blobs().forEach(blob -> answer.addBlobIds(IdCodec.encode(blob)));
        });
        Unary.answer(response, answer.build());
    }

    @Override
    public void write(WriteIndexRequest request, StreamObserver<WriteIndexResponse> response) {
        copies.write(
                IdCodec.accountId(request.getAccountId()),
                IdCodec.blobId(request.getBlobId()),
                request.getOffset(),
                OctetsCodec.decode(request.getOctets()));
        Unary.answer(response, WriteIndexResponse.getDefaultInstance());
    }

    @Override
    public void install(
            InstallIndexRequest request, StreamObserver<InstallIndexResponse> response) {
        Optional<UUID> version =
                copies.install(
                        IdCodec.accountId(request.getAccountId()),
                        IdCodec.uuid(request.getVersion()),
                        decode(request.getCopy()));
        Unary.answer(
                response, InstallIndexResponse.newBuilder().setVersion(encode(version)).build());
    }

    @Override
    public void read(ReadIndexRequest request, StreamObserver<ReadIndexResponse> responses) {
        BlobId blob = IdCodec.blobId(request.getBlobId());
        DataSize size = NumberCodec.size(request.getOctets());
        AccountId account = IdCodec.accountId(request.getAccountId());
        streaming.answer(
                responses,
                out -> {
                    if (request.hasChunkOffset()) {
                        Octets chunk =
                                copies.readChunk(account, blob, size, request.getChunkOffset());
                        out.accept(response(chunk));
                    } else {
                        copies.read(account, blob, size, piece -> out.accept(response(piece)));
                    }
                });
    }

    private static ReadIndexResponse response(Octets piece) {
        return ReadIndexResponse.newBuilder().setOctets(OctetsCodec.encode(piece)).build();
    }

    @Override
    public void drop(DropIndexRequest request, StreamObserver<DropIndexResponse> response) {
        copies.drop(IdCodec.accountId(request.getAccountId()), version(request.getVersion()));
        Unary.answer(response, DropIndexResponse.getDefaultInstance());
    }

    @Override
    public void encryption(
            IndexEncryptionRequest request, StreamObserver<IndexEncryptionResponse> response) {
        var answer = IndexEncryptionResponse.newBuilder().setIsEncrypted(keys.isEncrypted());
        Unary.answer(response, answer.build());
    }

    @Override
    public void key(IndexKeyRequest request, StreamObserver<IndexKeyResponse> response) {
        Optional<Long> used =
                Optional.of(request.getUsedKeyId()).filter(_ -> request.hasUsedKeyId());
        var answer = IndexKeyResponse.newBuilder();
        keys.find(IdCodec.accountId(request.getAccountId()), used)
                .ifPresent(it -> answer.setKey(OctetsCodec.encode(it.octets())).setKeyId(it.id()));
        Unary.answer(response, answer.build());
    }

    private static IndexCopy decode(io.culver.proto.mailbox.v1.IndexCopy copy) {
        if (copy.getFilesCount() > MailboxLimits.INDEX_FILES) {
            throw MailboxLimit.INDEX_FILES.refusal();
        }
        if (copy.getFilesList().stream()
                .anyMatch(file -> file.getIdentity().size() > MailboxLimits.INDEX_IDENTITY)) {
            throw new MailException(MailError.INVALID, "An identity is too long");
        }
        return IndexCopyCodec.decode(copy);
    }

    private static ByteString encode(Optional<UUID> version) {
        return version.map(IdCodec::encode).orElse(ByteString.EMPTY);
    }

    private static Optional<UUID> version(ByteString octets) {
        return octets.isEmpty() ? Optional.empty() : Optional.of(IdCodec.uuid(octets));
    }
}
