package io.culver.accounts.directory;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.login.ExternalLogins;
import io.culver.accounts.login.PasswordLogins;
import io.culver.accounts.login.ScramLogins;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;

/** Accounts in memory, and logins to them. */
public final class DirectoryRig implements AutoCloseable {
    static final NameForms FORMS = new NameForms("default.example");

    final AccountStore plainStore;
    public final AccountStore store;
    public final Passwords passwords;
    public final Accounts accounts;
    public final ManualClock clock = new ManualClock();
    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final CredentialRepository credentials;
    public final AppPasswords appPasswords;
    public final SecondFactors secondFactors;
    public final ActingUsers actingUsers;
    public final ScramLogins scram;

    /** Accounts, each with a credential that was revoked. */
    public final List<String> revoked = new ArrayList<>();

    private final Authenticator authenticator;

    public DirectoryRig(IdentitySources sources) {
        this(sources, MemoryAccountStore.open(), Passwords.REMEMBERED);
    }

    /** One of several nodes of a store. */
    public DirectoryRig(IdentitySources sources, AccountStore plainStore, Duration remembered) {
        this.plainStore = plainStore;
        store =
                new AccountStore(
                        new EquivalentNames(plainStore.directory(), FORMS),
                        plainStore.credentials(),
                        plainStore.logins(),
                        plainStore.grants(),
                        plainStore.sharing(),
                        plainStore.registry());
        credentials = new CredentialRepository(store.credentials());
        var random = new Random(1);
        passwords = new Passwords(clock, random, DataSize.ofKibibytes(8), 1, remembered, meters);
        accounts = new Accounts(store, new MemoryMail(clock), passwords, clock, random);
        BiConsumer<AccountId, String> onRevocation =
                (account, credential) -> revoked.add(account + " " + credential);
        appPasswords = new AppPasswords(credentials, Runnable::run, onRevocation, clock, random);
        secondFactors = new SecondFactors(credentials, onRevocation, clock, random);
        actingUsers = new ActingUsers(credentials, onRevocation);
        scram = newNode(1);
        var external =
                new ExternalLogins(
                        sources,
                        store.directory(),
                        accounts,
                        new EntryHolders(
                                store.registry(),
                                accounts,
                                new LoginsByAccountId(
                                        store.registry(),
                                        store.directory(),
                                        new NameForms(""),
                                        clock),
                                new Standings(
                                        store.directory(),
                                        new Leavers(sources, store, clock),
                                        _ -> false),
                                false),
                        (_, _) -> false);
        var byPassword =
                new PasswordLogins(
                        store.directory(),
                        passwords,
                        credentials,
                        appPasswords,
                        secondFactors,
                        scram,
                        external,
                        (_, _) -> 0);
        authenticator =
                new Authenticator(store.directory(), byPassword, scram, external, actingUsers);
    }

    /** Logins by SCRAM at another node with the same store. */
    public ScramLogins newNode(int seed) {
        return new ScramLogins(
                true, store.directory(), passwords, credentials, clock, new Random(seed));
    }

    @CanIgnoreReturnValue
    public Identity logIn(Credential credential) {
        return logIn(credential, Optional.empty());
    }

    public Identity logIn(Credential credential, Optional<LoginName> actingFor) {
        return logIn(credential, actingFor, InetAddress.getLoopbackAddress());
    }

    public Identity logIn(
            Credential credential, Optional<LoginName> actingFor, InetAddress address) {
        var client = new LoginClient(address, "PLAIN", "TLSv1.3", "");
        return authenticator.authenticate(new LoginRequest(credential, actingFor, client));
    }

    @Override
    public void close() {
        passwords.close();
    }
}
