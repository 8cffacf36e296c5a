package io.culver.node;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.record.DeclaredRows;
import io.culver.storage.catalogue.Erasure;
import java.util.List;

/**
 * Erases an account in all topics. They go first, as the declared rows tell them what else there
 * is.
 */
record TopicEraser(List<Topic> topics, DeclaredRows rows, DeletionGuard guard)
        implements AccountDeletion.Eraser {
    @Override
    public void erase(DirectoryEntry account) {
        // One topic that waits for a key must not keep the data of all others.
        List<Topic> waiting =
                topics.stream()
                        .filter(it -> !Cause.MISSING_KEY.passes(() -> it.erase(account)))
                        .toList();
        waiting.forEach(it -> it.erase(account));
        if (guard.keeps(account.account())) {
            rows.eraseUnderHold(account.account());
        } else {
            rows.erase(account.account(), Erasure.WITH_MAIL);
        }
    }

    @Override
    public void detach(AccountId account) {
        topics.forEach(it -> it.forget(account));
    }

    @Override
    public void forget(AccountId account) {
        rows.erase(account, Erasure.WITH_LOG);
    }
}
