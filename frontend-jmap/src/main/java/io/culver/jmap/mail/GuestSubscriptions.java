package io.culver.jmap.mail;

import io.culver.imap.store.Account;
import io.culver.imap.store.AccountEmails;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.email.HashedState;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A user's subscriptions to the mailboxes of others. They are IMAP's: names in the user's own
 * account. Reads them once. For one thread. RFC 8621 §2
 */
public final class GuestSubscriptions {

    private final Account own;
    private @Nullable NavigableSet<String> names;

    public GuestSubscriptions(Account own) {
        this.own = own;
    }

    private NavigableSet<String> names() {
        if (names == null) {
            names =
                    own.emails().otherSubscriptions().stream()
                            .map(MailboxName::value)
                            .collect(Collectors.toCollection(TreeSet::new));
        }
        return names;
    }

    /**
     * What the state of an account's mailboxes has after that of its emails. Empty without
     * subscriptions, and for the user's own account.
     */
    public String suffix(AccountEmails account) {
        String prefix = account.prefix();
        return prefix.isEmpty()
                ? ""
                : HashedState.suffix(
                        names().tailSet(prefix).stream().takeWhile(it -> it.startsWith(prefix)));
    }

    boolean contain(AccountEmails account, MailboxName name) {
        return names().contains(account.prefix() + name.value());
    }

    /** Fails as {@link Account#subscribe}, and with {@code CANNOT} if IMAP cannot show the name. */
    void set(AccountEmails account, MailboxName name, boolean isSubscribed) {
        if (contain(account, name) == isSubscribed) {
            return;
        }
        MailboxName shown;
        try {
            shown = new MailboxName(account.prefix() + name.value());
        } catch (IllegalArgumentException _) {
            throw new MailException(MailError.CANNOT, "The name is too long for a subscription");
        }
        if (isSubscribed) {
            own.subscribe(shown);
            names().add(shown.value());
        } else {
            own.unsubscribe(shown);
            names().remove(shown.value());
        }
    }
}
