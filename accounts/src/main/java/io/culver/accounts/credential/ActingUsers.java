package io.culver.accounts.credential;

import io.culver.accounts.access.ExtraCredential.ActsForOthers;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Users who may act for all others, such as programs that move mail or groupware. */
public final class ActingUsers {
    private final CredentialRepository credentials;
    private final BiConsumer<AccountId, String> onRevocation;

    public ActingUsers(
            CredentialRepository credentials, BiConsumer<AccountId, String> onRevocation) {
        this.credentials = credentials;
        this.onRevocation = onRevocation;
    }

    /** Lets the user of this account act for others from now on. */
    public void add(AccountId account) {
        credentials.intend(account, CredentialChange.ACTS_FOR_OTHERS_ON);
        credentials.put(account, new ActsForOthers());
        credentials.announce(account, CredentialChange.ACTS_FOR_OTHERS_ON);
    }

    /** Revokes this right, and ends the user's sessions for others. */
    public void remove(AccountId account) {
        if (credentials.has(account, ActsForOthers.ID)) {
            credentials.intend(account, CredentialChange.ACTS_FOR_OTHERS_OFF);
        }
        if (credentials.delete(account, ActsForOthers.ID)) {
            credentials.announce(account, CredentialChange.ACTS_FOR_OTHERS_OFF);
        }
        onRevocation.accept(account, ActsForOthers.ID);
    }

    /** Also while the account's data key is missing, as administrators can delete it then. */
    public boolean contains(AccountId account) {
        return Cause.MISSING_KEY
                .otherwise(() -> Optional.of(isStored(account)), Optional.<Boolean>empty())
                .orElseGet(() -> credentials.has(account, ActsForOthers.ID));
    }

    private boolean isStored(AccountId account) {
        return !CredentialRepository.all(credentials.list(account), ActsForOthers.class).isEmpty();
    }
}
