package io.culver.jmap.login;

import io.culver.imap.base.HttpLogins;
import io.culver.imap.store.Account;
import io.culver.imap.store.OpenLogin;
import io.culver.imap.store.Subscription;
import io.culver.imap.store.UserServices;
import io.culver.jmap.core.JmapLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.ObjectIds;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** A login, for all requests with the same credential from one address. Thread-safe. */
public final class SharedLogin {
    private final HttpLogins.Admitted admitted;
    private final Clock clock;
    private final Instant begun;
    private final OpenLogin open;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile Instant used;
    private Map<String, Account> accounts = Map.of();
    private UserServices.Offers offers = UserServices.Offers.NONE;

    /** The shared accounts in which the user may change nothing. */
    private final Set<String> onlyReadable = new HashSet<>();

    private Instant listed = Instant.MIN;

    SharedLogin(HttpLogins.Admitted admitted, String name, Clock clock) {
        this.admitted = admitted;
        this.clock = clock;
        begun = Clocks.neverBack(clock).instant();
        used = begun;
        open = admitted.account().begin(name, _ -> revoke());
    }

    public HttpLogins.Admitted admitted() {
        return admitted;
    }

    public Account own() {
        return admitted.account();
    }

    public static String idOf(Account account) {
        return ObjectIds.of(account.id());
    }

    /** The user's own account, and then those with a mailbox that they may read, by their ids. */
    public synchronized Map<String, Account> accounts() {
        if (Clocks.neverBack(clock).instant().minus(JmapLimits.ACCOUNTS_AGE).isAfter(listed)) {
            listAccounts();
        }
        return accounts;
    }

    public synchronized UserServices.Offers offers() {
        var _ = accounts();
        return offers;
    }

    /** The account with this id, if it is another one for which the user may send. */
    public Optional<AccountId> sendsFor(String id) {
        return offers().sendsFor().stream().filter(it -> ObjectIds.of(it).equals(id)).findAny();
    }

    /** As {@link #use}, but first reads the account's names if that is due. */
    boolean useForRequest() {
        if (lasts()) {
            var _ = offers();
        }
        return use();
    }

    /** Finds new shares at once. */
    public synchronized void listAccounts() {
        Map<String, Account> all = new LinkedHashMap<>();
        all.put(idOf(own()), own());
        own().others().stream()
                .filter(this::readRights)
                .sorted(Comparator.comparing(SharedLogin::idOf))
                .forEach(it -> all.putIfAbsent(idOf(it), it));
        UserServices.Offers earlier = offers;
        offers = own().emails().user().offers();
        if (offers.lacksNameOf(earlier)) {
            revoke(); // the node's request to end this login was lost
        }
        accounts = all;
        onlyReadable.retainAll(all.keySet());
        listed = Clocks.neverBack(clock).instant();
        listeners.forEach(Runnable::run);
    }

    /** Whether the user can change nothing in one of the {@link #accounts}. RFC 8620 §2 */
    public synchronized boolean isReadOnly(String account) {
        return own().isReadOnly() || onlyReadable.contains(account);
    }

    private static boolean allowsChange(EmailMailbox mailbox) {
        Rights rights = mailbox.listed().rights();
        return rights.canWrite() || rights.containsAny(Rights.of(Right.CREATE, Right.DELETE));
    }

    /**
     * Returns whether the user may read anything. An account that is only away stays, or clients
     * would drop what they have of it.
     */
    private boolean readRights(Account other) {
        try {
            if (other.emails().mailboxes(false).stream().anyMatch(SharedLogin::allowsChange)) {
                onlyReadable.remove(idOf(other));
            } else {
                onlyReadable.add(idOf(other));
            }
            return true;
        } catch (MailException refusal) {
            return refusal.error() != MailError.NO_SUCH_ACCOUNT;
        }
    }

    /** Notes a use. Returns false if the login has ended. */
    public boolean use() {
        boolean lasts = lasts();
        if (lasts) {
            used = Clocks.neverBack(clock).instant();
        }
        return lasts;
    }

    boolean lasts() {
        Instant now = Clocks.neverBack(clock).instant();
        return !hasEnded.get()
                && !own().identity().isExpired(clock.instant())
                && now.isBefore(begun.plus(JmapLimits.LOGIN_AGE))
                && now.isBefore(used.plus(JmapLimits.LOGIN_UNUSED));
    }

    /**
     * Calls the listener when the accounts and offers were read again, and when the login ends. It
     * must not block.
     */
    public Subscription onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void revoke() {
        if (!hasEnded.getAndSet(true)) {
            admitted.connection().end();
            listeners.forEach(Runnable::run);
        }
    }

    void close() {
        revoke();
        open.close();
    }
}
