package io.culver.mailbox.store;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting.AtMost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Quotas are exact to the octet however many nodes change the account at once, and a refused
 * request changes nothing. RFC 9208; rules I16, L11
 */
public abstract class QuotaContract extends AccountContract {
    private static final MailboxName A = new MailboxName("a");
    private static final int RACERS = 8;
    private static final int FIT = 5;

    @BeforeEach
    void fill() {
        create(A);
    }

    private void limit(QuotaResource resource, long most) {
        execute(owner(), new Request.SetQuota(Map.of(resource, new AtMost(most))));
    }

    private long used(QuotaResource resource) {
        return owner().quota().usage().getOrDefault(resource, 0L);
    }

    /** Runs the same change on several nodes at once, and counts how many were granted. */
    private long granted(BiConsumer<AccountOwner, Integer> change) throws Exception {
        List<AccountOwner> nodes = Stream.generate(this::owner).limit(RACERS).toList();
        nodes.forEach(it -> it.newEmailIds(1)); // reserves the node's block of email ids
        List<Boolean> all =
                Racing.all(RACERS, i -> isGranted(() -> change.accept(nodes.get(i), i)));
        return all.stream().filter(it -> it).count();
    }

    private static boolean isGranted(Runnable change) {
        try {
            change.run();
            return true;
        } catch (MailException refusal) {
            assertEquals(MailError.OVER_QUOTA, refusal.error());
            return false;
        }
    }

    @Test
    void limitsMessagesExactly() throws Exception {
        limit(QuotaResource.MESSAGE, FIT);

        assertEquals(FIT, granted((node, _) -> append(node, A, 1)));
        assertEquals(FIT, used(QuotaResource.MESSAGE));
        assertEquals(FIT, mailbox(A).messages().count());
    }

    @Test
    void limitsOctetsExactly() throws Exception {
        limit(QuotaResource.STORAGE, FIT * SIZE.octets());

        assertEquals(FIT, granted((node, _) -> append(node, A, 1)));
        assertEquals(FIT * SIZE.octets(), used(QuotaResource.STORAGE));

        limit(QuotaResource.STORAGE, (FIT + 1) * SIZE.octets() - 1);
        assertEquals(0, granted((node, _) -> append(node, A, 1)));
    }

    @Test
    void limitsMailboxesExactly() throws Exception {
        limit(QuotaResource.MAILBOX, 1 + FIT);

        assertEquals(
                FIT,
                granted((node, i) ->
                        execute(
                                node,
                                new Request.CreateMailbox(
                                        new MailboxName("b" + i), Optional.empty()))));
        assertEquals(1 + FIT, used(QuotaResource.MAILBOX));
    }

    @Test
    void copiesCountLikeOriginals() throws Exception {
        append(owner(), A, 2);
        limit(QuotaResource.STORAGE, (2 + FIT) * SIZE.octets());

        long copied =
                granted((node, _) ->
                        execute(
                                node,
                                new Request.CopyMessages(mailbox(node, A).id(), uids(1, 2), A)));
        assertEquals(FIT / 2, copied); // each request copies two messages, both or none
        assertEquals(2 + 2 * (FIT / 2), used(QuotaResource.MESSAGE));
    }

    @Test
    void refusedRequestsChangeNothing() {
        append(owner(), A, 2);
        limit(QuotaResource.MESSAGE, 3);
        AccountOwner owner = owner();
        for (int i = 0; i < 4; i++) {
            owner.newEmailIds(1); // into the third block: no reservation joins the requests below
        }
        AccountState before = owner.current();
        MailboxState mailbox = mailbox(owner, A);

        assertEquals(false, isGranted(() -> append(owner, A, 2)));
        assertEquals(
                false,
                isGranted(() ->
                        execute(owner, new Request.CopyMessages(mailbox.id(), uids(1, 2), A))));

        AccountState after = owner().current();
        assertEquals(before.counters(), after.counters()); // no entry, no UID, no mod-sequence
        assertEquals(before.window().toList(), after.window().toList());
        assertEquals(mailbox.uidNext(), mailbox(A).uidNext());
        assertEquals(mailbox.highestModSeq(), mailbox(A).highestModSeq());
        assertEquals("1:2", uidsIn(mailbox(A)).toString());
        append(owner(), A, 1); // there is still room for one
    }
}
