package io.culver.node.feature.jmap.push;

import io.culver.accounts.hosting.DirectoryWatcher;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pushes an account's new states to its own user, at best effort. RFC 8620 §7.1 */
public final class PushSender implements LogReceiver, DirectoryWatcher {
    private static final Logger log = LoggerFactory.getLogger(PushSender.class);

    static final LogReceiver.Ended NOTHING = (_, _) -> {};

    private final PushSubscriptions subscriptions;
    private final PushedStates states;
    private final PushThreads<AccountId, String> changedTypes;

    public PushSender(PushSubscriptions subscriptions, PushedStates states) {
        this.states = states;
        this.subscriptions = subscriptions;
        changedTypes = new PushThreads<>(subscriptions, PushLimits.BETWEEN, this::worker);
    }

    @Override
    public LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        LogReceiver.Decided last = entries.getLast();
        if (!PushMark.OWN.lasts(last.after(), last.entry().time())) {
            return NOTHING;
        }
        Set<String> types = new HashSet<>();
        entries.forEach(it -> types.addAll(PushedStates.typesOf(it)));
        // Also after an unknown outcome: a needless push only makes the client look.
        return (_, _) -> changedTypes.add(account, types);
    }

    /** Each name of an account has an identity. RFC 8621 §1.5 */
    @Override
    public Consumer<Boolean> changing(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        return isMade -> {
            if (isMade
                    && before.isPresent()
                    && after.isPresent()
                    && !(before.get().login().equals(after.get().login())
                            && before.get().aliases().equals(after.get().aliases()))) {
                pushIdentities(after.get());
            }
        };
    }

    private void pushIdentities(DirectoryEntry entry) {
        try {
            if (!subscriptions.rename(entry.account(), entry.login()).isEmpty()) {
                changedTypes.add(entry.account(), Set.of(PushedStates.IDENTITY));
            }
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("account", entry.account())
                    .addKeyValue("reason", failure.getMessage())
                    .log("New names of an account were not pushed");
        }
    }

    private PushThreads.Worker<String> worker(AccountId account) {
        var owed = new OwedPushes(subscriptions, account, account);
        return types -> {
            if (!types.isEmpty() || owed.isDue()) {
                List<StoredPush> all = subscriptions.active(account);
                states.resolve(account, types, all);
                owed.add(all, types);
                if (owed.isDue()) {
                    owed.sendDue(all, states.of(account, all));
                }
            }
            return !owed.isEmpty();
        };
    }
}
