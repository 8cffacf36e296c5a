package io.culver.imap.session;

import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.store.Account;
import io.culver.imap.store.Subscription;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.log.LogFacts;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Subscribes to the changes of an account while a mailbox is selected or NOTIFY is in use.
 * Coalesces them: only one {@link Input.Changed} waits, however many changes there are.
 */
final class AccountWatch {

    private static final Subscription NONE = () -> {};

    private final ClientChannel channel;
    private final Function<Session, Optional<Account>> wanted;

    /** The latest change since {@link #takeLatest}; 0 if there is none. */
    private final AtomicLong latest = new AtomicLong();

    private Optional<Account> watched = Optional.empty();
    private Subscription subscription = NONE;

    private AccountWatch(ClientChannel channel, Function<Session, Optional<Account>> wanted) {
        this.channel = channel;
        this.wanted = wanted;
    }

    /** Watches the account of the selected mailbox; if none is selected, what NOTIFY needs. */
    static AccountWatch ofSelected(ClientChannel channel) {
        return new AccountWatch(
                channel,
                session ->
                        session.state() instanceof State.Selected it
                                ? Optional.of(
                                        it.isInOwnAccount() ? it.account() : it.mailbox().account())
                                : notified(session));
    }

    /** Watches the user's own account for NOTIFY while a mailbox of another one is selected. */
    static AccountWatch ofOwn(ClientChannel channel) {
        return new AccountWatch(
                channel,
                session ->
                        session.state() instanceof State.Selected it && !it.isInOwnAccount()
                                ? notified(session)
                                : Optional.empty());
    }

    private static Optional<Account> notified(Session session) {
        return session.notifications().notifiesBetweenCommands()
                        && session.state() instanceof State.LoggedIn user
                ? Optional.of(user.account())
                : Optional.empty();
    }

    /** Subscribes or unsubscribes after the session's state has changed. */
    void update(Session session) {
        Optional<Account> now = wanted.apply(session);
        if (now.equals(watched)) {
            return; // also after another SELECT: the subscription covers all mailboxes
        }
        subscription.close();
        subscription = NONE;
        latest.set(0); // changes of different accounts have nothing in common
        watched = now;
        now.ifPresent(account -> subscribe(account, known(session, account)));
    }

    private void subscribe(Account account, ModSeq since) {
        AccountId id = account.id();
        String session = channel.name();
        ChangeLine.of(id, since).log("Session watches the account");
        subscription =
                account.watch(
                        since,
                        change -> {
                            ChangeLine.of(id, change)
                                    .addKeyValue(LogFacts.SESSION, session)
                                    .log("Change sent to a session");
                            changed(change);
                        });
    }

    /** The last change that was announced to the client. */
    private static ModSeq known(Session session, Account account) {
        return session.state() instanceof State.Selected selected
                        && selected.mailbox().account().id().equals(account.id())
                ? selected.view().sync().announced()
                : session.notifications().announced();
    }

    /** Called on threads of the store, which must not be blocked. */
    private void changed(ModSeq modSeq) {
        if (latest.getAndAccumulate(modSeq.value(), Math::max) == 0) {
            channel.enqueue(new Input.Changed());
        }
    }

    /** Returns the latest change since the last call, or zero. */
    ModSeq takeLatest() {
        var change = new ModSeq(latest.getAndSet(0));
        if (change.value() > 0 && watched.isPresent()) {
            ChangeLine.of(watched.get().id(), change).log("Change received by the session");
        }
        return change;
    }
}
