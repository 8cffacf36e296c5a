package io.culver.accounts.directory;

import io.culver.accounts.standing.Standing;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Who may send under which address, through the MTA and by JMAP: the account that has the address,
 * with any detail, and its delegates. ADR 0096
 */
public final class SenderRule {
    private final Recipients recipients;

    private volatile Function<Recipient, List<DirectoryEntry>> delegates = _ -> List.of();

    SenderRule(Recipients recipients) {
        this.recipients = recipients;
    }

    /** Sets what finds the users whom an account lets send under its addresses. */
    public void delegateBy(Function<Recipient, List<DirectoryEntry>> finder) {
        delegates = finder;
    }

    /**
     * The login names of all who may send under an address, by their accounts; the holder first. A
     * catch-all gives no right.
     */
    public Map<AccountId, LoginName> senders(LoginName address, Recipient holder) {
        Map<AccountId, LoginName> all = new LinkedHashMap<>();
        if (holder.isCatchAll() || recipients.isSuspended(address, holder)) {
            return all;
        }
        if (recipients.entryOf(holder).filter(this::maySend).isPresent()) {
            all.put(holder.account(), holder.user());
        }
        for (DirectoryEntry it : delegates.apply(holder)) {
            if (maySend(it)) {
                all.put(it.account(), it.login());
            }
        }
        return all;
    }

    /** Whether a user is among the {@link #senders} of an address. */
    public boolean allows(AccountId user, LoginName address) {
        return recipients
                .named(address)
                .filter(it -> senders(address, it).containsKey(user))
                .isPresent();
    }

    /** Nothing ends a login at the MTA, so each message is checked. */
    private boolean maySend(DirectoryEntry user) {
        return recipients.standings().of(user) == Standing.GOOD;
    }

    /** In any case, but not with letters that only become the user's when a name is normalized. */
    public boolean allows(AccountId user, String address) {
        LoginName name;
        try {
            name = new LoginName(address);
        } catch (IllegalArgumentException _) {
            return false;
        }
        return address.indexOf('@') > 0
                && name.value().equals(address.toLowerCase(Locale.ROOT))
                && allows(user, name);
    }
}
