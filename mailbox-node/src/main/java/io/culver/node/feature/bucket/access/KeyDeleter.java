package io.culver.node.feature.bucket.access;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.domain.Label;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Deletes contents together with their keys, which ends their copies in the buckets. */
public final class KeyDeleter implements ContentDeleter {
    private final ContentDeleter rows;
    private final ParcelRecords records;
    private final Consumer<AccountId> onRemoval;

    /**
     * Adds to a deleter.
     *
     * @param rows deletes what the store itself has
     * @param onRemoval called when an account has no key any more
     */
    public KeyDeleter(ContentDeleter rows, ParcelRecords records, Consumer<AccountId> onRemoval) {
        this.onRemoval = onRemoval;
        this.rows = rows;
        this.records = records;
    }

    @Override
    public int delete(AccountId account, List<EmailId> emails) {
        return around(account, emails, () -> rows.delete(account, emails));
    }

    @Override
    public int sweep(AccountId account, List<EmailId> emails, AccountState present) {
        return around(account, emails, () -> rows.sweep(account, emails, present));
    }

    @Override
    public int deleteAll(AccountId account, List<EmailId> emails, long unswept) {
        return around(account, emails, () -> rows.deleteAll(account, emails, unswept));
    }

    /**
     * Keys go before the metas, so that no return writes rows again. And after them, as a parcel
     * may have been planned meanwhile.
     */
    private int around(AccountId account, List<EmailId> emails, IntSupplier deletion) {
        deleteKeys(account, emails);
        int deleted = deletion.getAsInt();
        if (deleted > 0) {
            deleteKeys(account, emails);
        }
        return deleted;
    }

    private void deleteKeys(AccountId account, List<EmailId> emails) {
        Set<EmailId> gone = Set.copyOf(emails);
        for (long partition : emails.stream().map(Label::partition).distinct().toList()) {
            try {
                records.changeLabel(account, partition, it -> it.without(gone::contains));
            } catch (MailException failure) {
                // Visits report a damaged label. It must not freeze the account, as a damaged log
                // does.
                failure.rethrowUnless(MailError.CORRUPTION);
            }
        }
    }

    @Override
    public void deleteWithoutMeta(AccountId account, List<EmailId> emails) {
        rows.deleteWithoutMeta(account, emails);
    }

    @Override
    public void forget(AccountId account) {
        rows.forget(account);
        records.forget(account, () -> true);
        onRemoval.accept(account);
    }

    @Override
    public OptionalLong firstId(AccountId account, long from, long to) {
        return rows.firstId(account, from, to);
    }

    @Override
    public void unlink(AccountId account, List<EmailId> emails, AccountState present) {
        rows.unlink(account, emails, present);
    }
}
