package io.culver.operations.access;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.login.ThrottleLimits;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Topic;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Who may do what. */
public final class AccessTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AddAdministrator.class),
                new OperationType(ListAdministrators.class),
                new OperationType(RemoveAdministrator.class),
                new OperationType(RenewToken.class),
                new OperationType(ShowCaller.class),
                new OperationType(ShowAccessTrail.class),
                new OperationType(LogIn.class),
                new OperationType(LogOut.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "administrator",
                "Adds and removes those who steer Culver over HTTP.",
                "caller",
                "Shows who calls.");
    }

    @Override
    public void addTo(Parts parts) {
        Registry registry = parts.get(Registry.class);
        Clock clock = parts.get(Clock.class);
        RandomGenerator random = parts.get(RandomGenerator.class);
        AccountStore store = parts.get(AccountStore.class);
        var administrators = parts.add(new Administrators(registry, clock, random));
        var logins = parts.add(new ConsoleLogins(registry, store.grants(), clock, random));
        parts.get(Accounts.class)
                .onAccessChange((account, change) -> {
                    if (change == AccessChange.DELETED) {
                        logins.forget(account);
                    }
                });
        parts.get(Accounts.class)
                .deletion()
                .onErase(parts.add(new AccessTrail(registry, clock))::forget);
        parts.add(new Callers(administrators, logins, store.directory()));
        parts.add(
                new Access(
                        store.directory(),
                        parts.get(NameForms.class),
                        administrators,
                        parts.get(ActingUsers.class)));
        parts.add(
                new PasswordCheck(
                        parts.get(Throttle.class),
                        parts.find(ThrottleLimits.class).orElse(ThrottleLimits.STANDARD),
                        parts.get(Authenticator.class),
                        parts.get(LoginHistory.class)));
    }
}
