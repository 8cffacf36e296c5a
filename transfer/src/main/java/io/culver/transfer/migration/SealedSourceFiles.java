package io.culver.transfer.migration;

import io.culver.model.AccountId;
import io.culver.transfer.grpc.PasswordSealing;
import io.grpc.Channel;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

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
        files.put(account, source.withPassword(it -> PasswordSealing.seal(node, account, it)));
    }

    /** A node without a key returns each text as it is. */
    @Override
    public boolean encrypts() {
        return !PasswordSealing.seal(node, new AccountId(new UUID(0, 0)), "").isEmpty();
    }

    @Override
    public void delete(AccountId account) throws IOException {
        files.delete(account);
    }
}
