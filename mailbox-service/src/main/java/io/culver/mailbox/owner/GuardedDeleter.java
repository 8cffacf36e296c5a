package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.util.List;
import java.util.OptionalLong;

/** Asks before each batch, so that a new hold stops a deletion that is under way. */
record GuardedDeleter(ContentDeleter all, DeletionGuard guard) implements ContentDeleter {
    @Override
    public int delete(AccountId account, List<EmailId> emails) {
        guard.require(account);
        return all.delete(account, emails);
    }

    @Override
    public int sweep(AccountId account, List<EmailId> emails, AccountState present) {
        guard.require(account);
        return all.sweep(account, emails, present);
    }

    @Override
    public void deleteWithoutMeta(AccountId account, List<EmailId> emails) {
        if (!emails.isEmpty()) {
            guard.require(account);
            all.deleteWithoutMeta(account, emails);
        }
    }

    @Override
    public int deleteAll(AccountId account, List<EmailId> emails, long unswept) {
        guard.require(account);
        return all.deleteAll(account, emails, unswept);
    }

    @Override
    public void forget(AccountId account) {
        guard.require(account);
        all.forget(account);
    }

    @Override
    public OptionalLong firstId(AccountId account, long from, long to) {
        return all.firstId(account, from, to);
    }

    @Override
    public void unlink(AccountId account, List<EmailId> emails, AccountState present) {
        all.unlink(account, emails, present); // links are no mail
    }
}
