package io.culver.accounts.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.SessionFilter;
import io.culver.testkit.ManualClock;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** How a node learns what another has changed, and what that costs. */
class DomainCachesTest {
    private static final DomainName DOMAIN = new DomainName("example.org");
    private static final NameForms FORMS = new NameForms(DOMAIN.value());
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName INFO = new LoginName("info@example.org");
    private static final GroupName TEAM = new GroupName("team");

    private final ManualClock clock = new ManualClock();
    private final Registry registry = MemoryAccountStore.open().registry();
    private final List<SessionFilter> ended = new ArrayList<>();
    private int calls;
    private boolean isAway;
    private final DomainCaches first = new DomainCaches(registry, FORMS, _ -> {}, clock);
    private final DomainCaches second = watchedNode();

    private DomainCaches watchedNode() {
        InvocationHandler counting =
                (_, method, arguments) -> {
                    calls++;
                    if (isAway) {
                        throw new MailException(MailError.UNAVAILABLE, "away");
                    }
                    return method.invoke(registry, arguments);
                };
        var watched =
                (Registry)
                        Proxy.newProxyInstance(
                                Registry.class.getClassLoader(),
                                new Class<?>[] {Registry.class},
                                counting);
        return new DomainCaches(watched, FORMS, ended::add, clock);
    }

    private void suspendUnannounced(String domain) {
        assertTrue(
                registry.add(
                        new Registry.Row(
                                AccountSections.SUSPENDED.at().text(),
                                domain,
                                Octets.wrap(new byte[] {1}))));
    }

    @Test
    void eachNodeEndsTheSessionsOnce() {
        first.suspended().suspend(DOMAIN);
        second.check();
        first.suspended().suspend(DOMAIN);
        second.check();
        assertTrue(second.isSuspended(ADA));
        assertFalse(second.isSuspended(new LoginName("ada@sub.example.org")));
        assertEquals(List.of(new SessionFilter.OfDomains(Set.of(DOMAIN), true)), ended);

        first.suspended().resume(DOMAIN);
        second.check();
        assertFalse(second.isSuspended(ADA));
    }

    @Test
    void usualLoginsAndLookupsReadNothing() {
        calls = 0;
        assertEquals(Optional.empty(), second.groupQuickly(INFO));
        assertEquals(0, calls);
        first.suspended().suspend(new DomainName("example.net"));
        first.addresses().add(TEAM, INFO);
        second.check();
        assertEquals(Optional.of(TEAM), second.groupQuickly(INFO));

        calls = 0;
        assertFalse(second.isSuspended(ADA));
        assertEquals(Optional.empty(), second.groupQuickly(ADA));
        assertEquals(0, calls);

        first.addresses().remove(TEAM, INFO);
        assertEquals(Optional.empty(), second.groupQuickly(INFO));
    }

    @Test
    void anOutageLiftsNoSuspension() {
        first.suspended().suspend(DOMAIN);
        second.check();
        isAway = true;
        second.check();
        DomainCaches started = watchedNode();

        assertTrue(second.isSuspended(ADA));
        assertThrows(MailException.class, () -> started.isSuspended(ADA));
        isAway = false;
        assertTrue(started.isSuspended(ADA));
    }

    @Test
    void noticesAChangeWhoseNodeHasDied() {
        suspendUnannounced(DOMAIN.value());
        clock.advance(DomainLimits.UNANNOUNCED.plusSeconds(1));
        second.check();
        assertTrue(second.isSuspended(ADA));
    }

    @Test
    void readsAnewAfterAPromotion() {
        var isStandby = new AtomicBoolean(true);
        second.readAnewAfter(isStandby::get);
        second.check();
        suspendUnannounced(DOMAIN.value());
        isStandby.set(false);
        second.check();
        assertTrue(second.isSuspended(ADA));
    }

    @Test
    void boundsTheSuspendedDomains() {
        for (int i = 1; i < DomainLimits.SUSPENDED; i++) {
            suspendUnannounced(i + ".example");
        }
        first.suspended().suspend(DOMAIN);
        first.suspended().suspend(DOMAIN);
        var further = new DomainName("example.net");
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> first.suspended().suspend(further))
                        .error());
    }
}
