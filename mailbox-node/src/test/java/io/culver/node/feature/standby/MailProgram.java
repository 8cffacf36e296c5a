package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxChanges;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.model.Flags;
import io.culver.model.Life;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The cache of one mailbox. It loads only UIDs above the highest that it has seen, and asks only
 * for changes, as QRESYNC allows.
 */
final class MailProgram {
    private final WeakerRule rule;
    private final Map<Uid, Flags> cache = new HashMap<>();
    private long validity;
    private long top;
    private ModSeq since = ModSeq.ZERO;

    MailProgram(WeakerRule rule) {
        this.rule = rule;
    }

    void sync(AccountState state, MailboxState mailbox) {
        if (validity != mailbox.uidValidity().value()) {
            validity = mailbox.uidValidity().value();
            cache.clear();
            top = 0;
            since = ModSeq.ZERO;
        }
        if (shown(state, mailbox.highestModSeq()).isAfter(since)) {
            UidSet vanished =
                    MailboxChanges.vanished(
                            mailbox,
                            RecentChanges.beginningAfter(state.seq()),
                            since,
                            UidSet.of(new Uid(1), new Uid(Uid.MAX)));
            cache.keySet().removeIf(vanished::contains);
        }
        for (MessageRow it : SimulatedSite.rows(mailbox)) {
            if (it.uid().value() > top
                    || (cache.containsKey(it.uid()) && shown(state, it.modSeq()).isAfter(since))) {
                cache.put(it.uid(), it.flags());
                top = Math.max(top, it.uid().value());
            }
        }
        since = shown(state, mailbox.highestModSeq());
    }

    private ModSeq shown(AccountState state, ModSeq seq) {
        long value = seq.value();
        for (Life it : state.lives().later()) {
            boolean hidesGap =
                    (rule == WeakerRule.NO_RESTAMP && seq.equals(it.first()))
                            || (rule == WeakerRule.NO_GAP_IN_MOD_SEQUENCES
                                    && !it.first().isAfter(seq));
            value -= hidesGap && !it.renews() ? it.first().value() - it.follows().value() : 0;
        }
        return new ModSeq(value);
    }

    void requireConverged(AccountState state, MailboxState mailbox) {
        sync(state, mailbox);
        assertEquals(
                SimulatedSite.rows(mailbox).stream()
                        .collect(Collectors.toMap(MessageRow::uid, MessageRow::flags)),
                cache,
                "invariant 6: a program's view");
    }
}
