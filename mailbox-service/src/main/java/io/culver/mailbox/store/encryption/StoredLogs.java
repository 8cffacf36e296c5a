package io.culver.mailbox.store.encryption;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The logs and checkpoints of accounts as they are stored, below the layer. */
record StoredLogs(AccountLog logs, SnapshotStore objects) {
    boolean exists(AccountId account) {
        return logs.head(account).isPresent();
    }

    /** False if the log is closed or deleted. */
    boolean isInUse(AccountId account) {
        return logs.head(account).filter(it -> !it.isClosed()).isPresent();
    }

    /** Whether the account's last entry or its checkpoint is encrypted. Damage proves nothing. */
    boolean isEncrypted(AccountId account) {
        return samples(account).findFirst().isPresent();
    }

    /** Whether the first of these that is encrypted needs another key. */
    boolean contradicts(AccountId account, SealingKey key) {
        return samples(account).findFirst().filter(it -> !it.opensWith(key)).isPresent();
    }

    /** Whether one of these is encrypted, and none with another key. */
    boolean fits(AccountId account, SealingKey key) {
        List<Sample> all = samples(account).toList();
        return !all.isEmpty() && all.stream().allMatch(it -> it.opensWith(key));
    }

    private record Sample(Place place, Octets value) {
        boolean opensWith(SealingKey key) {
            return ValueFormat.decrypt(key, place, value.shared()).isPresent();
        }
    }

    /** Reads as they are needed. */
    private Stream<Sample> samples(AccountId account) {
        Optional<Head> head = logs.head(account);
        return Stream.<Function<Head, Optional<Sample>>>of(
                        it -> end(account, it), it -> root(account, it))
                .flatMap(read -> unlessDamaged(() -> head.flatMap(read)).stream())
                .filter(it -> ValueFormat.isEncrypted(it.place, it.value.shared()));
    }

    private static Optional<Sample> unlessDamaged(Supplier<Optional<Sample>> read) {
        try {
            return read.get();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_ACCOUNT);
            return Optional.empty();
        }
    }

    private Optional<Sample> end(AccountId account, Head head) {
        if (!head.seq().isAfter(head.floor())) {
            return Optional.empty();
        }
        return logs.entries(account, new ModSeq(head.seq().value() - 1), 1).stream()
                .findFirst()
                .map(it -> new Sample(EncryptedLog.place(account, it.seq().value()), it.entry()));
    }

    private Optional<Sample> root(AccountId account, Head head) {
        return head.checkpoint()
                .map(Checkpoint::root)
                .map(it ->
                        new Sample(EncryptedObjects.place(account, it), objects.get(account, it)));
    }
}
