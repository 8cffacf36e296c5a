package io.culver.mailbox.store.encryption;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.Optional;

/** The logs and checkpoints of accounts as they are stored, below the layer. */
record StoredLogs(AccountLog logs, SnapshotStore objects) {
    boolean exists(AccountId account) {
        return logs.head(account).isPresent();
    }

    /** Whether the account's last entry or its checkpoint is encrypted. Damage proves nothing. */
    boolean isEncrypted(AccountId account) {
        Optional<Head> head = logs.head(account);
        try {
            return head.isPresent()
                    && (hasEncryptedEnd(account, head.get())
                            || hasEncryptedRoot(account, head.get()));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_ACCOUNT);
            return false;
        }
    }

    private boolean hasEncryptedEnd(AccountId account, Head head) {
        return head.seq().isAfter(head.floor())
                && logs.entries(account, new ModSeq(head.seq().value() - 1), 1).stream()
                        .anyMatch(it ->
                                ValueFormat.isEncrypted(
                                        EncryptedLog.place(account, it.seq().value()),
                                        it.entry().shared()));
    }

    private boolean hasEncryptedRoot(AccountId account, Head head) {
        return head.checkpoint()
                .map(Checkpoint::root)
                .filter(it ->
                        ValueFormat.isEncrypted(
                                EncryptedObjects.place(account, it),
                                objects.get(account, it).shared()))
                .isPresent();
    }
}
