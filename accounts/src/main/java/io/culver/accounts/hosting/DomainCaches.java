package io.culver.accounts.hosting;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.Recipients;
import io.culver.accounts.store.Registry;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.login.SessionFilter;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's suspended domains and addresses of groups up to date. Thread-safe. */
public final class DomainCaches implements Recipients.Routes {
    private static final Logger log = LoggerFactory.getLogger(DomainCaches.class);

    private final SuspendedDomains suspended;
    private final GroupAddresses addresses;
    private BooleanSupplier isStandby = () -> false;
    private boolean wasStandby;

    public DomainCaches(
            Registry registry, NameForms forms, Consumer<SessionFilter> endSessions, Clock clock) {
        suspended = new SuspendedDomains(registry, forms, endSessions, clock);
        addresses = new GroupAddresses(registry, forms, clock);
        check();
    }

    public SuspendedDomains suspended() {
        return suspended;
    }

    public GroupAddresses addresses() {
        return addresses;
    }

    @Override
    public Optional<GroupName> group(LoginName address) {
        return addresses.find(address);
    }

    @Override
    public Optional<GroupName> groupQuickly(LoginName address) {
        return addresses.findQuickly(address);
    }

    @Override
    public boolean isSuspended(LoginName name) {
        return suspended.containsDomainOf(name);
    }

    /**
     * A standby may get the count of changes before the changed rows, so all is read again when it
     * is promoted.
     */
    public synchronized void readAnewAfter(BooleanSupplier standby) {
        isStandby = standby;
        wasStandby = true;
    }

    /** To be called every {@link DomainLimits#CHANGE_CHECK}. */
    public synchronized void check() {
        try {
            boolean isStandbyNow = isStandby.getAsBoolean();
            if (wasStandby && !isStandbyNow) {
                suspended.readAnew();
                addresses.readAnew();
            } else {
                suspended.check();
                addresses.check();
            }
            wasStandby = isStandbyNow;
        } catch (MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("Changes of domains were not checked; what is known stays");
        }
    }
}
