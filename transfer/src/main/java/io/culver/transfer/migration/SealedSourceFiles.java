package io.culver.transfer.migration;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.culver.proto.mailbox.v1.SealPasswordRequest;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets the node encrypt each password before it is written. Only the node can use such a record.
 */
public record SealedSourceFiles(SourceFiles files, Channel node) implements SourceRecords {
    @Override
    public Optional<FollowSource.Recorded> find(AccountId account) throws IOException {
        return files.find(account);
    }

    @Override
    public void put(AccountId account, FollowSource.Recorded source) throws IOException {
        files.put(account, source.withPassword(it -> seal(account, it)));
    }

    private String seal(AccountId account, String password) {
        var request =
                SealPasswordRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setPassword(password);
        try {
            return FollowingGrpc.newBlockingStub(node)
                    .withDeadlineAfter(Duration.ofMinutes(1))
                    .sealPassword(request.build())
                    .getPassword();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return password; // a node before 0.6
            }
            throw failure;
        }
    }

    @Override
    public void delete(AccountId account) throws IOException {
        files.delete(account);
    }
}
