package io.culver.search.grpc;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.IndexEncryptionRequest;
import io.culver.proto.mailbox.v1.IndexKeyRequest;
import io.culver.proto.mailbox.v1.IndexesGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.search.index.IndexKey;
import io.culver.search.index.KeySource;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.Function;

/** Requests the keys of indexes from the mailbox service over gRPC. */
public record GrpcKeySource(Nodes mailbox) implements KeySource {
    @Override
    public boolean isEncrypted() {
        var request = IndexEncryptionRequest.getDefaultInstance();
        return call(mailbox.any(), it -> it.encryption(request).getIsEncrypted()).orElse(false);
    }

    @Override
    public Optional<IndexKey> find(AccountId account, Optional<Long> used) {
        var request = IndexKeyRequest.newBuilder().setAccountId(IdCodec.encode(account));
        used.ifPresent(request::setUsedKeyId);
        var response = call(mailbox.of(account), it -> it.key(request.build()));
        if (response.isEmpty() && used.isPresent()) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The mailbox node is too old for an encrypted index");
        }
        return response.filter(it -> !it.getKey().isEmpty())
                .map(it -> new IndexKey(OctetsCodec.decode(it.getKey()), it.getKeyId()));
    }

    /** Absent from a node of 0.7, beside which indexes stay plain. */
    private static <T> Optional<T> call(
            Channel node, Function<IndexesGrpc.IndexesBlockingStub, T> call) {
        try {
            return Optional.of(
                    call.apply(GrpcAccountFeed.bounded(IndexesGrpc.newBlockingStub(node))));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw GrpcErrors.fromRead(e);
        }
    }
}
