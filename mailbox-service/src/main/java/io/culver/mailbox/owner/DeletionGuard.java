package io.culver.mailbox.owner;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.catalogue.Section;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Decides whether mail or history of an account may be deleted: not while it is under legal hold.
 * Thread-safe. ADR 0097
 *
 * <p>It asks only whether a row exists, and remembers no answer. So neither a damaged row nor a
 * wrong clock ends a hold. Callers ask when they have something to delete, and never on the way of
 * a command or a delivery.
 */
public final class DeletionGuard {
    private static final ScopedValue<AccountId> COPIED_ANEW = ScopedValue.newInstance();

    private final Registry registry;
    private final Optional<Encryption> encryption;
    private volatile BooleanSupplier isPaused = () -> false;
    private volatile Predicate<AccountId> isSpared = _ -> false;

    /** For those who only ask about holds. */
    public DeletionGuard(Registry registry) {
        this(registry, Optional.empty());
    }

    private DeletionGuard(Registry registry, Optional<Encryption> encryption) {
        this.registry = registry;
        this.encryption = encryption;
    }

    public static DeletionGuard of(Store store) {
        return new DeletionGuard(store.accounts().registry(), store.encryption());
    }

    /** Whether the account is under hold. Fails with {@code UNAVAILABLE} if that cannot be read. */
    public boolean keeps(AccountId account) {
        // In this order, as a standby writes the second row before it deletes the first.
        return hasRow(CoreSections.HOLD, account) || hasRow(CoreSections.LINGERING_HOLD, account);
    }

    private boolean hasRow(Section section, AccountId account) {
        try {
            // Only a row that exists can lack its key.
            return Cause.MISSING_KEY.otherwise(
                    () -> registry.find(section.of(account).text(), account.toString()).isPresent(),
                    true);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            // The caller would take the account's log for damaged, and stop serving it.
            throw new MailException(
                    MailError.UNAVAILABLE, "Nothing is deleted, as the registry is damaged");
        }
    }

    /**
     * Fails with {@code CANNOT} under hold. The words name no reason, as the caller may not know of
     * holds.
     */
    public void require(AccountId account) {
        if (forbidsRemoval(account)) {
            throw new MailException(
                    MailError.CANNOT,
                    "The account's data cannot be replaced or removed now: ask the operator");
        }
    }

    private boolean forbidsRemoval(AccountId account) {
        return !(COPIED_ANEW.isBound() && COPIED_ANEW.get().equals(account)) && keeps(account);
    }

    /** As {@link Encryption#lacksKey}. */
    public boolean lacksKey(AccountId account) {
        return encryption.filter(it -> it.lacksKey(account)).isPresent();
    }

    /** As {@link Encryption#giveUp}. Under hold, the mail waits for its key instead. */
    public void giveUpLostKey(AccountId account) {
        encryption
                .filter(it -> !it.masterKeys().isEmpty() && !forbidsRemoval(account))
                .ifPresent(it -> it.giveUp(account));
    }

    /**
     * Stops sweeping in all accounts while the store may lack holds. What a command orders is still
     * deleted.
     */
    public void pauseWhile(BooleanSupplier condition) {
        isPaused = condition;
    }

    /** Stops sweeping in single accounts, whose holds may not be stored yet. */
    public void spare(Predicate<AccountId> accounts) {
        isSpared = accounts;
    }

    public boolean isPaused() {
        return isPaused.getAsBoolean();
    }

    boolean isPaused(AccountId account) {
        return isPaused() || isSpared.test(account);
    }

    /** Whether what is past the account's retention may be deleted. */
    public boolean allowsSweeping(AccountId account) {
        return !isPaused(account) && !keeps(account);
    }

    /** A deleter that calls {@link #require} before each batch. */
    public ContentDeleter deleter(ContentDeleter any) {
        return any instanceof GuardedDeleter ? any : new GuardedDeleter(any, this);
    }

    /** Fails as {@link #require}. */
    public void deleteLog(AccountLog log, AccountId account) {
        require(account);
        log.delete(account);
    }

    /**
     * Lets this thread remove an account under hold. Only for a copy of another site's account that
     * is unfinished or packed.
     */
    public static void whileCopyingAnew(AccountId account, Runnable removal) {
        ScopedValue.where(COPIED_ANEW, account).run(removal);
    }
}
