package io.culver.node.admin.sieve;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.api.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The Sieve scripts of one account, for one operation. */
final class StoredScripts {
    /** Of a change that others keep overtaking. */
    private static final int ATTEMPTS = 100;

    private final AccountOwner owner;

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    StoredScripts(Call<SieveTopic> on, LoginName account) {
        this(on.topic().owners().owner(on.accounts().find(account)));
    }

    StoredScripts(AccountOwner owner) {
        this.owner = owner;
    }

    /** Lets what an administrator has just set send, although the account may be paused. */
    static void confirm(Call<SieveTopic> on, LoginName account, List<Confirmable> set) {
        if (set.isEmpty()) {
            return;
        }
        try {
            DirectoryEntry user = on.accounts().names().entry(account);
            if (!on.caller().owns(user.account())) {
                on.topic().pauses().confirm(user, set);
            }
        } catch (MailException failure) {
            throw failure.afterWrite();
        }
    }

    AccountState account() {
        return owner.currentOutline();
    }

    UserScripts read() {
        return UserScripts.of(account().annotations().values());
    }

    /**
     * Changes the scripts atomically, and returns them as this change has left them.
     *
     * @param change returns the annotations to set; is called again if another change came first
     */
    @CanIgnoreReturnValue
    UserScripts change(Function<UserScripts, Map<AnnotationName, Optional<Octets>>> change) {
        for (int attempt = 1; ; attempt++) {
            Map<AnnotationName, Octets> values = new HashMap<>(account().annotations().values());
            UserScripts before = UserScripts.of(values);
            Map<AnnotationName, Optional<Octets>> changes = change.apply(before);
            var request = new Request.SetMetadata(Optional.empty(), changes, Optional.of(before));
            try {
                owner.executeAll(List.of(request));
                changes.forEach(
                        (name, value) -> values.compute(name, (_, _) -> value.orElse(null)));
                return UserScripts.of(values);
            } catch (MailException refusal) {
                if (refusal.error() != MailError.UNAVAILABLE
                        || attempt == ATTEMPTS
                        || read().equals(before)) {
                    throw refusal;
                }
            }
        }
    }
}
