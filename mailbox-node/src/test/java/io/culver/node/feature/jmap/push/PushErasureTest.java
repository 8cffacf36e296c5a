package io.culver.node.feature.jmap.push;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.model.email.PushSubscription;
import io.culver.model.login.Identity;
import io.culver.node.frame.api.Table;
import io.culver.storage.catalogue.SectionName;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The address and keys of a subscription are erased when it ends. RFC 8620 §7.2 */
@Isolated("counts objects on the heap")
class PushErasureTest extends PushFixture {
    private long storedSecrets() {
        return Stream.of(url, key, AUTH).filter(stored()::contains).count();
    }

    private static boolean heapHasTarget() {
        try {
            return ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()})
                    .toString()
                    .contains(PushSubscription.Target.class.getName());
        } catch (JMException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"destroyed", "expired", "revoked", "deleted", "deleted now"})
    void noRowHasThem(String end) {
        Identity ada = subscriber("ada");
        sweep();
        assertEquals(3, storedSecrets());
        switch (end) {
            case "destroyed" -> expireAt(ada, Instant.EPOCH);
            case "expired" -> {
                clock.advance(PushLimits.AGE);
                sweep();
            }
            case "revoked" -> subscriptions.revoke(ada.account(), ada.credential());
            case "deleted" -> node.accounts().deletion().delete(ada.user());
            default -> node.accounts().deletion().deleteNow(ada.user());
        }
        assertEquals(0, storedSecrets());
    }

    @Test
    void aPushThatWaitsForItsRetryDoesNotKeepThem() {
        Identity ada = subscriber("ada");
        commit(node, ada.account(), new Request.Subscribe(new MailboxName("a")));
        eventually(() -> pushes(node, "refused") == 2);
        var held = new ArrayList<>(subscriptions.unexpired(ada.account()));
        expireAt(ada, Instant.EPOCH);
        assertTrue(heapHasTarget());
        assertEquals(url, held.removeFirst().target().url());
        eventually(() -> !heapHasTarget());
    }

    @Test
    void theRoundVisitsEachSectionOnce() {
        assertEquals(
                LongStream.range(0, 4_096)
                        .mapToObj(it -> new AccountId(new UUID(it << 52, 0)))
                        .map(it -> PushSections.SUBSCRIPTIONS.of(it).text())
                        .toList(),
                DirectorySlice.ALL.stream()
                        .flatMap(it -> Table.sectionsOf(PushSections.SUBSCRIPTIONS, it))
                        .map(SectionName::text)
                        .sorted()
                        .toList());
    }
}
