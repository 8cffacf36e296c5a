package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.move.Returner;
import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.ObjectFault;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When metas become slim, and where the whole ones then come from. */
class SlimmingTest extends MovingNode {
    private static final int UNTIL_MOVED = 31;

    private boolean isMarked() {
        return store.messages().slimMetas().orElseThrow().mark().isSet();
    }

    private boolean isSlim(EmailId email) {
        return ModelMail.meta(store, email).orElseThrow().isSlim();
    }

    private EmailId moveOne() {
        EmailId email = add(1, 100).getFirst();
        assertEquals(0, pass(UNTIL_MOVED));
        assertEquals(1, moved());
        return email;
    }

    /** Moves a message as releases before 0.5 did, which left its meta whole. */
    private EmailId moveOneWithItsWholeMeta() {
        MessageStore metas = store.messages();
        InvocationHandler withoutSlimming =
                (_, method, arguments) ->
                        method.getName().equals("slimMetas")
                                ? Optional.empty()
                                : method.invoke(metas, arguments);
        var whole =
                (MessageStore)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {MessageStore.class},
                                withoutSlimming);
        node = nodeOn(store.withContents(whole, store.blobs()), SealingKeys.none(), first);
        EmailId email = moveOne();
        node = node(SealingKeys.none(), first);
        return email;
    }

    private Tally bringBack() {
        var returner = new Returner(node, mail, new ObjectReaders(node, (_, _) -> {}).store());
        int number = returner.begin();
        var tally = new Tally(node.meters());
        returner.visit(ACCOUNT, tally);
        if (tally.count(Tally.Kind.SKIPPED) == 0) {
            returner.end(number);
        }
        return tally;
    }

    @Test
    void mailThatWasMovedEarlierIsSlimmedByItselfAndReturnsWhole() {
        EmailId email = moveOneWithItsWholeMeta();
        assertFalse(isSlim(email) || isMarked());

        assertEquals(0, pass(7));

        assertTrue(isSlim(email) && isMarked());
        assertEquals(1, locationCounts().slim());
        assertReadable();
        assertEquals(1, bringBack().count(Tally.Kind.RETURNED));
        assertFalse(isSlim(email) || isMarked());
        first.set(ObjectFault.AWAY, 1);
        assertReadable();
    }

    @Test
    void aCommandDoesNotSleepThroughTheLeaseOfAnotherNode() {
        moveOneWithItsWholeMeta();
        Instant end = clock.instant().plus(node.times().lease());
        node.records().changeLabel(ACCOUNT, 0, it -> it.withDeletingUntil(end));
        var tally = new Tally(node.meters());

        new Mover(node, mail, new ObjectReaders(node, (_, _) -> {}).store())
                .visitNow(ACCOUNT, clock.instant(), tally);

        assertEquals(Optional.of(clock.instant().plusSeconds(2)), tally.waiting());
    }

    @Test
    void theMetaOfALostParcelStaysWhole() {
        EmailId email = moveOneWithItsWholeMeta();
        parcels(first).forEach(it -> first.place(Map.of(it, Octets.wrap(new byte[1_000]))));

        var _ = pass(7);
        assertFalse(isSlim(email));
    }

    @Test
    void theMessageReplacesADamagedMetaInItsParcel() {
        EmailId email = moveOne();
        String name = parcels(first).getFirst();
        byte[] parcel = Objects.requireNonNull(first.contents().get(name)).toArray();
        parcel[20] ^= 1;
        first.place(Map.of(name, Octets.wrap(parcel)));
        assertTrue(isSlim(email));
        assertReadable();
    }

    @Test
    void aReturnReportsALostMessageAndKeepsItsSlimMeta() {
        EmailId email = moveOne();
        parcels(first).forEach(it -> first.place(Map.of(it, Octets.wrap(new byte[1_000]))));
        assertEquals(1, bringBack().count(Tally.Kind.SKIPPED));
        assertTrue(isSlim(email));
    }

    @Test
    void mailCountsAsOnlyInTheBucketAfterAFailedReturn() {
        var _ = moveOne();
        first.set(ObjectFault.AWAY, 1);

        assertThrows(MailException.class, this::bringBack);

        assertEquals(1, moved());
    }

    @Test
    void expiryNeedsNoBucket() {
        EmailId email = moveOne();
        first.set(ObjectFault.AWAY, 1);
        Store readers = new ObjectReaders(node, (_, _) -> {}).store();
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> ModelMail.meta(readers, email)).error());
        assertEquals(
                1,
                new DeleteContents(readers.messages(), readers.blobs())
                        .delete(ACCOUNT, List.of(email)));
        assertEquals(Optional.empty(), ModelMail.meta(store, email));
    }

    @Test
    @Tag("slow")
    void aPageOfWholeMetasIsBounded() {
        mail.rareValue = "x".repeat(60_000);
        List<EmailId> emails = add(80, 1);
        assertEquals(0, pass(UNTIL_MOVED));
        assertEquals(80, store.messages().get(ACCOUNT, emails).covered());
        MetaPage page =
                new ObjectReaders(node, (_, _) -> {})
                        .store()
                        .messages()
                        .get(ACCOUNT, emails, StoredMeta.WHOLE);
        assertEquals(70, page.covered());
        assertEquals(Set.copyOf(emails.subList(0, 70)), page.found().keySet());
    }
}
