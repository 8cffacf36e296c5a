package io.culver.node.site;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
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
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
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
                new AccountStore(
                        before(AccountDirectory.class, accounts.directory(), hook),
                        before(CredentialStore.class, accounts.credentials(), hook),
                        accounts.logins(),
                        accounts.grants(),
                        accounts.sharing(),
                        before(Registry.class, accounts.registry(), hook)),
                it.backup(),
                it.lostChanges(),
                it.layout(),
                it.onClose());
    }
}
