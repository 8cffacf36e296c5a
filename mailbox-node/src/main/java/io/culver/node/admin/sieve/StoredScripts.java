package io.culver.node.admin.sieve;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.api.Call;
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

    AccountState account() {
        return owner.currentOutline();
    }

    UserScripts read() {
        return UserScripts.of(account().annotations().values());
    }

    /**
     * Changes the scripts atomically.
     *
     * @param change returns the annotations to set; is called again if another change came first
     */
    void change(Function<UserScripts, Map<AnnotationName, Optional<Octets>>> change) {
        for (int attempt = 1; ; attempt++) {
            UserScripts before = read();
            var request =
                    new Request.SetMetadata(
                            Optional.empty(), change.apply(before), Optional.of(before));
            try {
                owner.executeAll(List.of(request));
                return;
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
