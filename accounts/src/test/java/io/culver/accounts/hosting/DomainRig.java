package io.culver.accounts.hosting;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.EquivalentNames;
import io.culver.accounts.directory.MemoryMail;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.ledger.Tally;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Nodes with one store in memory. */
final class DomainRig implements AutoCloseable {
    static final NameForms FORMS = new NameForms("default.example");

    final ManualClock clock = new ManualClock();
    final AccountStore plain = MemoryAccountStore.open();
    final MemoryMail mail = new MemoryMail(clock);
    private final Passwords passwords =
            new Passwords(
                    clock,
                    new Random(1),
                    DataSize.ofKibibytes(8),
                    1,
                    Passwords.REMEMBERED,
                    new SimpleMeterRegistry());

    /** A node that counts its calls of the store, and can die at one. */
    final class Node {
        final AtomicInteger calls = new AtomicInteger();
        final AtomicInteger registryCalls = new AtomicInteger();
        final StandardQuotas quotas;
        final HostedDomains domains;
        final Accounts accounts;
        volatile int diesAt = Integer.MAX_VALUE;

        Node() {
            Registry registry = watched(Registry.class, plain.registry());
            var random = new Random();
            quotas = new StandardQuotas(registry, clock);
            var directory =
                    new EquivalentNames(watched(AccountDirectory.class, plain.directory()), FORMS);
            domains = new HostedDomains(registry, directory, FORMS, mail, quotas, clock, random);
            var store =
                    new AccountStore(
                            domains.directory(),
                            plain.credentials(),
                            plain.logins(),
                            plain.grants(),
                            plain.sharing(),
                            registry);
            accounts = new Accounts(store, mail, passwords, clock, random);
        }

        private <T> T watched(Class<T> port, T store) {
            return port.cast(
                    Proxy.newProxyInstance(
                            port.getClassLoader(),
                            new Class<?>[] {port},
                            (_, method, arguments) -> {
                                registryCalls.addAndGet(port == Registry.class ? 1 : 0);
                                if (calls.incrementAndGet() >= diesAt) {
                                    throw new MailException(
                                            MailError.UNAVAILABLE, "The node has died");
                                }
                                LockSupport.parkNanos(1); // so that concurrent changes overlap
                                return method.invoke(store, arguments);
                            }));
        }

        /** As a first login does. */
        AccountId add(String login) {
            return accounts.findOrAdd(new LoginName(login)).account();
        }

        void rename(String login, String next) {
            accounts.rename(new LoginName(login), new LoginName(next), false);
        }

        void setStorage(String login, QuotaSetting storage) {
            DirectoryEntry entry = accounts.names().entry(new LoginName(login));
            Map<QuotaResource, QuotaSetting> settings = Map.of(QuotaResource.STORAGE, storage);
            domains.changeQuota(
                    entry,
                    settings,
                    () -> {
                        mail.create(entry.account(), settings);
                        return true;
                    });
        }

        Tally tally(DomainName domain) {
            return domains.find(domain).orElseThrow().tally();
        }
    }

    Node node() {
        return new Node();
    }

    /** Adds an account as a node of an earlier version does. */
    AccountId addUnseen(String login) {
        var account = new AccountId(UUID.randomUUID());
        assertTrue(
                plain.directory()
                        .add(new DirectoryEntry(new LoginName(login), account, PasswordHash.NONE)));
        return account;
    }

    /** The login names that the directory has in a domain, sorted. */
    List<String> stored(DomainName domain) {
        List<String> names = new ArrayList<>();
        plain.directory()
                .forEach(it -> {
                    if (FORMS.domainOf(it.login()).equals(Optional.of(domain))) {
                        names.add(it.login().value());
                    }
                });
        return names.stream().sorted().toList();
    }

    @Override
    public void close() {
        passwords.close();
    }
}
