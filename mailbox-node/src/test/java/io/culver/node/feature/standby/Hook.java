package io.culver.node.feature.standby;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.IndexManifests;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.ParcelRows;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.storage.StoreMarks;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Stands before the calls of a port. */
@FunctionalInterface
public interface Hook {
    Hook NONE = (_, _, call) -> call.get();

    /**
     * Returns the result; absent for a method without one.
     *
     * @param name such as {@code AccountLog.append}
     */
    Optional<Object> around(String name, List<Object> arguments, Supplier<Optional<Object>> call);

    static <T> T before(Class<T> type, T port, Supplier<Hook> hook) {
        InvocationHandler handler =
                (_, method, arguments) ->
                        hook.get()
                                .around(
                                        type.getSimpleName() + "." + method.getName(),
                                        arguments == null ? List.of() : Arrays.asList(arguments),
                                        () -> {
                                            try {
                                                return Optional.ofNullable(
                                                        method.invoke(port, arguments));
                                            } catch (ReflectiveOperationException e) {
                                                if (e.getCause() instanceof Error error) {
                                                    throw error;
                                                }
                                                throw e.getCause()
                                                                instanceof RuntimeException failure
                                                        ? failure
                                                        : new IllegalStateException(e);
                                            }
                                        })
                                .orElse(null);
        InvocationHandler withViews =
                (proxy, method, arguments) ->
                        port instanceof Registry rows && method.getName().equals("ownedBy")
                                ? before(
                                        Registry.class,
                                        rows.ownedBy((AccountId) arguments[0]),
                                        hook)
                                : handler.invoke(proxy, method, arguments);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, withViews));
    }

    static Store before(Store it, Supplier<Hook> hook) {
        AccountStore accounts = it.accounts();
        return new Store(
                before(AccountLog.class, it.accountLog(), hook),
                before(SnapshotStore.class, it.snapshots(), hook),
                before(MessageStore.class, it.messages(), hook),
                it.blobs(),
                it.indexManifests(),
                it.parcels(),
                it.retentions(),
                it.uidls(),
                it.expiries(),
                before(LogPositions.class, it.positions(), hook),
                before(StoreMarks.class, it.marks(), hook),
                new AccountStore(
                        before(AccountDirectory.class, accounts.directory(), hook),
                        before(CredentialStore.class, accounts.credentials(), hook),
                        accounts.logins(),
                        accounts.grants(),
                        accounts.sharing(),
                        before(Registry.class, accounts.registry(), hook)),
                it.disk(),
                it.backup(),
                it.lostChanges(),
                it.encryption(),
                it.layout(),
                it.onClose());
    }

    /** As {@link #before(Store, Supplier)}, with the ports that the standby's tests leave alone. */
    static Store beforeAll(Store plain, Supplier<Hook> hook) {
        Store it = before(plain, hook);
        AccountStore accounts = it.accounts();
        return new Store(
                it.accountLog(),
                it.snapshots(),
                it.messages(),
                before(BlobStore.class, it.blobs(), hook),
                before(IndexManifests.class, it.indexManifests(), hook),
                before(ParcelRows.class, it.parcels(), hook),
                before(RetentionSettings.class, it.retentions(), hook),
                before(UidlPages.class, it.uidls(), hook),
                before(ExpiryRows.class, it.expiries(), hook),
                it.positions(),
                it.marks(),
                new AccountStore(
                        accounts.directory(),
                        accounts.credentials(),
                        before(LoginHistories.class, accounts.logins(), hook),
                        before(GrantRecords.class, accounts.grants(), hook),
                        before(SharingRecords.class, accounts.sharing(), hook),
                        accounts.registry()),
                it.disk(),
                it.backup(),
                it.lostChanges(),
                it.encryption(),
                it.layout(),
                it.onClose());
    }
}
