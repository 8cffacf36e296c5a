package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.DomainCaches;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Suspensions and addresses of groups, at a standby and in the lost time. */
class RescuedDomainsTest extends Takeover {
    private static final DomainName EARLY = new DomainName("early.example");
    private static final DomainName LATE = new DomainName("late.example");

    private static DomainCaches at(SimulatedSite site) {
        site.core.accounts().caches().check();
        return site.core.accounts().caches();
    }

    @Test
    void repeatsASuspensionOnceAndLiftsNone() {
        at(old).suspended().suspend(EARLY);
        takeOver();
        at(old).suspended().resume(EARLY);
        at(old).suspended().suspend(LATE);

        assertEquals(0, rescue());
        assertTrue(at(next).suspended().contains(EARLY));
        assertTrue(at(next).suspended().contains(LATE));
        assertTrue(commands.contains("culver domain resume early.example"), commands::toString);

        at(next).suspended().resume(LATE);
        forgetPosition();
        assertEquals(0, rescue());
        assertFalse(at(next).suspended().contains(LATE));
    }

    @Test
    void repeatsTheRemovalOfAnAddress() {
        var kept = new LoginName("kept@example.org");
        var removed = new LoginName("removed@example.org");
        var own = new LoginName("own@example.org");
        at(old).addresses().add(TEAM, kept);
        at(old).addresses().add(TEAM, removed);
        takeOver();
        at(old).addresses().remove(TEAM, removed);
        at(old).addresses().add(TEAM, new LoginName("lost@example.org"));
        at(next).addresses().add(TEAM, own);

        assertEquals(0, rescue());
        assertEquals(List.of(kept, own), at(next).addresses().of(TEAM));
        assertTrue(
                commands.contains("culver group address add team lost@example.org"),
                commands::toString);
    }
}
