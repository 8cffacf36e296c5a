package io.culver.mailbox;

import io.culver.mailbox.contents.SendingCheck;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.owner.LogReceiver.Decided;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterMail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Where the core calls the topics of its node, which it does not know. Topics add themselves before
 * the node serves.
 */
public final class CoreHooks {
    private final List<LogReceiver> receivers = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<AccountId, LogReceiver.Decided>> checks =
            new CopyOnWriteArrayList<>();
    private final List<Predicate<AccountId>> sweepers = new CopyOnWriteArrayList<>();

    private volatile BiConsumer<AccountId, Undelivered> undelivered = (_, _) -> {};

    private volatile SendingCheck sending =
            (_, _, mails) -> Collections.nCopies(mails.size(), FilterMail.Permit.GRANTED);

    CoreHooks() {}

    public void onCommit(LogReceiver receiver) {
        receivers.add(receiver);
    }

    /**
     * Adds work for each account that is swept. It runs on the account's node, and returns whether
     * anything was due.
     */
    public void onSweep(Predicate<AccountId> sweeper) {
        sweepers.add(sweeper);
    }

    public void onUndelivered(BiConsumer<AccountId, Undelivered> recorder) {
        undelivered = recorder;
    }

    void undelivered(AccountId account, Undelivered mail) {
        undelivered.accept(account, mail);
    }

    /** Sets what decides whether users' scripts may send. */
    public void onSending(SendingCheck check) {
        sending = check;
    }

    List<FilterMail.Permit> permitSending(
            AccountId account, LoginName user, List<FilterMail> mails) {
        return sending.permit(account, user, mails);
    }

    /** Adds what can {@linkplain LogReceiver#check refuse} a request. */
    public void onDecision(BiConsumer<AccountId, LogReceiver.Decided> check) {
        checks.add(check);
    }

    LogReceiver asReceiver() {
        return new LogReceiver() {
            @Override
            public void check(AccountId account, Decided entry) {
                checks.forEach(it -> it.accept(account, entry));
            }

            @Override
            public Ended beforeCommit(AccountId account, List<Decided> entries) {
                return CoreHooks.this.beforeCommit(account, entries);
            }
        };
    }

    private LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        List<LogReceiver.Ended> all = new ArrayList<>(receivers.size());
        receivers.forEach(it -> all.add(it.beforeCommit(account, entries)));
        return new LogReceiver.Ended() {
            @Override
            public void accept(Bookmark base, boolean isAppended) {
                all.forEach(it -> it.accept(base, isAppended));
            }

            @Override
            public void refused() {
                all.forEach(LogReceiver.Ended::refused);
            }
        };
    }

    void resume(AccountId account, int receiver) {
        receivers.forEach(it -> it.resume(account, receiver));
    }

    /** Does for one account what a round of sweeping does. Returns whether anything was due. */
    public boolean sweep(AccountId account) {
        boolean wasDue = false;
        for (Predicate<AccountId> it : sweepers) {
            wasDue |= it.test(account);
        }
        return wasDue;
    }
}
