package io.culver.node.feature.past.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.PastChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The uploads that are remembered as halves of moves. */
class ArrivalsTest {
    @Test
    void forgetsTheOldestOfTooMany() {
        var rig = new OwnerRig(1);
        AccountOwner owner = rig.node().owner(OwnerRig.ACCOUNT);
        owner.execute(rig.newOp(), new Request.CreateMailbox(MailboxName.INBOX, Optional.empty()));
        List<PastChange> changes = new ArrayList<>();
        AccountState now =
                owner.replay(
                        Optional.empty(),
                        (before, seq, entry) -> changes.add(new PastChange(before, seq, entry)));
        var arrivals = new Arrivals(OwnerRig.ACCOUNT);

        arrivals.add(
                changes.getLast(),
                now.requireMailbox(MailboxName.INBOX),
                LongStream.rangeClosed(1, TimelineLimits.ARRIVALS + 1)
                        .mapToObj(it -> OwnerRig.message(new EmailId(it)))
                        .toList());

        assertEquals(TimelineLimits.ARRIVALS, arrivals.all().size());
        assertEquals(new EmailId(2), arrivals.all().iterator().next().email);
    }
}
