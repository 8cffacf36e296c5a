package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A deletion that takes several checkpoints, as each batch takes three seconds. */
class LargeSweepTest extends SweptAccount {
    private static final int COUNT = 3_200;

    private final List<EmailId> emails = new ArrayList<>();
    private final List<Object> read = new ArrayList<>();
    private int batchesLeft = Integer.MAX_VALUE;

    @BeforeEach
    void expungeAllButTheFirst() {
        rig.deletingFrom(
                (MessageStore)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {MessageStore.class},
                                this::watch));
        AccountOwner owner = begin();
        for (int i = 0; i < COUNT; i++) {
            emails.add(store(owner));
        }
        for (List<NewMessage> some :
                emails.stream()
                        .map(OwnerRig::message)
                        .gather(Gatherers.windowFixed(200))
                        .toList()) {
            owner.execute(rig.newOp(), new Request.AppendMessages(A, some));
        }
        expunge(owner, A, uids(2, COUNT));
        clock.advance(Duration.ofDays(15));
    }

    private Object watch(Object proxy, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        if (method.getName().equals("get")) {
            if (batchesLeft-- <= 0) {
                throw new MailException(MailError.UNAVAILABLE, "The node has died");
            }
            read.addAll((List<?>) arguments[1]);
            clock.advance(Duration.ofSeconds(3));
        }
        return method.invoke(rig.store().messages(), arguments);
    }

    private long leftAfterARound() {
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));
        return emails.stream().filter(this::isKnown).count();
    }

    @Test
    void oneRoundReadsEachMessageOnce() {
        assertEquals(1, leftAfterARound());
        assertEquals(Set.copyOf(read).size(), read.size());
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    @Test
    void anotherNodeResumesAndMissesNoLaterDeletionOfAnEarlierId() {
        batchesLeft = 4;
        assertEquals(COUNT - 2_000, leftAfterARound());
        expunge(rig.owner(), A, uids(1, 1));
        clock.advance(Duration.ofDays(15));
        batchesLeft = Integer.MAX_VALUE;

        assertEquals(0, leftAfterARound());
        assertEquals(Set.copyOf(read).size(), read.size());
    }
}
