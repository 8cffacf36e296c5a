package io.culver.mailbox.upkeep;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.Optional;

/**
 * Remembers that a deleted account had been moved away, which its closed log does not show. It has
 * gone on elsewhere, so it begins a life if it is undeleted. ADR 0067
 */
public record MovedAway(Registry registry, AccountLog log, AccountLives lives)
        implements AccountDeletion.Watcher {
    public void watch(AccountDeletion deletion) {
        deletion.add(this);
    }

    @Override
    public void beforeClosing(AccountId account) {
        Head.Status status = log.head(account).map(Head::status).orElse(Head.Status.CLOSED);
        if (status == Head.Status.MOVING) {
            registry.add(row(account));
        } else if (status != Head.Status.CLOSED) {
            forget(account);
        }
    }

    @Override
    public void beforeOpening(AccountId account) {
        if (find(account).isPresent()) {
            log.setStatus(account, Head.Status.CLOSED, Head.Status.MOVING);
            lives.takeBack(account);
            forget(account);
        }
    }

    private void forget(AccountId account) {
        find(account).ifPresent(registry::delete);
    }

    private Optional<Registry.Row> find(AccountId account) {
        return registry.find(row(account).section(), row(account).name());
    }

    private static Registry.Row row(AccountId account) {
        return new Registry.Row(
                CoreSections.MOVED.of(account).text(), account.toString(), Octets.EMPTY);
    }
}
