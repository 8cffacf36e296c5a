package io.culver.accounts.session;

import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.login.Identity;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Ends sessions whose credential or account is no longer valid, or that the operator ends: at once
 * at all front ends that this node reaches, and at the others when they renew their grants.
 */
public final class RevokedLogins implements AccessChange.Listener {
    private final Grants grants;
    private final OpenSessions sessions;
    private volatile BiConsumer<AccountId, String> listener = (_, _) -> {};
    private volatile Consumer<AccountId> commandListener = _ -> {};

    public RevokedLogins(Grants grants, OpenSessions sessions) {
        this.grants = grants;
        this.sessions = sessions;
    }

    @Override
    public void changed(AccountId account, AccessChange change) {
        switch (change) {
            case PASSWORD -> end(account, Identity.PASSWORD, SessionEndReason.NEW_PASSWORD);
            case DISABLED -> endAll(account, SessionEndReason.ACCOUNT_DISABLED);
            case DELETED -> endAll(account, SessionEndReason.ACCOUNT_DELETED);
        }
    }

    /** Ends the sessions that logged in with a credential that is no longer valid. */
    public void revoked(AccountId account, String credential) {
        end(account, credential, SessionEndReason.CREDENTIAL_REVOKED);
    }

    /**
     * Ends the logins that front ends keep for requests of HTTP, as each request is a new login for
     * its client. Connections stay.
     */
    public void endCached(AccountId account) {
        var all = new SessionFilter.OfAccount(account);
        Queue<OpenSession> open = new ConcurrentLinkedQueue<>();
        sessions.list(all, open::addAll);
        open.removeIf(it -> !it.client().isOfHttp());
        if (!open.isEmpty()) {
            open.forEach(it ->
                    sessions.end(new SessionFilter.Named(it.name()), SessionEndReason.EXPIRED));
            // A front end responds to this after it has ended them.
            sessions.list(all, _ -> {});
        }
    }

    /** The listener gets each credential whose sessions have ended, or {@link SessionEnd#ALL}. */
    public void onEnd(BiConsumer<AccountId, String> other) {
        listener = other;
    }

    /**
     * The listener gets each account of which {@link #end(SessionFilter)} is about to end all
     * sessions.
     */
    public void onEndByCommand(Consumer<AccountId> other) {
        commandListener = other;
    }

    /** The number of ended sessions, and of front ends that did not respond. */
    public record Ended(int sessions, int silentFrontEnds) {}

    /** Ends sessions for the operator. Their users can log in again. */
    public Ended end(SessionFilter filter) {
        var selected = new AtomicInteger();
        int silent = sessions.list(filter, page -> selected.addAndGet(page.size()));
        if (filter instanceof SessionFilter.OfAccount(var account)) {
            commandListener.accept(account);
            endAll(account, SessionEndReason.OPERATOR);
        } else {
            sessions.end(filter, SessionEndReason.OPERATOR);
        }
        return new Ended(selected.get(), silent);
    }

    private void end(AccountId account, String credential, SessionEndReason reason) {
        grants.end(account, credential);
        sessions.end(new SessionFilter.OfCredential(account, credential), reason);
        listener.accept(account, credential);
    }

    private void endAll(AccountId account, SessionEndReason reason) {
        grants.end(account, SessionEnd.ALL);
        sessions.end(new SessionFilter.OfAccount(account), reason);
        listener.accept(account, SessionEnd.ALL);
    }
}
