package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.Life;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import io.culver.node.feature.takeover.later.Revocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the logs of an account have parted. The account's lives record that, so each later primary
 * finds it.
 *
 * @param seq of the last common entry; zero if none is known
 * @param state after that entry, maybe with skipped numbers; absent if it is not retained
 * @param arrived how often each content was added here since, also if it is gone by now
 */
record Fork(
        ModSeq seq,
        Optional<AccountState> state,
        AccountState now,
        AccountState there,
        Map<EmailId, Integer> arrived) {
    /**
     * Whether this site has all up to the former primary's last entry. Usually loads no messages.
     */
    static boolean lacksNothing(Rescue rescue, AccountId account, EntryId last) {
        AccountOwners owners = rescue.node().owners();
        Optional<Head> head = rescue.node().store().accountLog().head(account);
        if (head.isEmpty() || last.seq().isAfter(head.get().seq())) {
            return false;
        }
        Optional<EntryId> own = owners.shipped(account).entry(last.seq());
        if (own.isPresent()) {
            return own.get().equals(last);
        }
        return head.get().isOpen()
                && hasLifeAfter(owners.owner(account).currentOutline(), last.seq());
    }

    private static boolean hasLifeAfter(AccountState state, ModSeq seq) {
        return state.lives().later().stream().anyMatch(it -> it.follows().equals(seq));
    }

    static Fork find(Rescue rescue, AccountId account) {
        ShippedLog log = rescue.node().owners().shipped(account);
        AccountState there = log.stateOf(rescue.former().snapshot(account, true));
        AccountState own = rescue.node().owners().wholeState(account).readAny().state();
        ModSeq seq =
                byLives(own, there)
                        .filter(it -> !isDisproved(rescue, account, it))
                        .orElse(ModSeq.ZERO);
        // A standby that was copied later may begin with the entry that skips the numbers.
        var past = new Past(seq, hasLifeAfter(own, seq) ? own.lives().after(seq) : seq);
        AccountState now = log.replay(past);
        past.reach(now);
        Optional<AccountState> state =
                past.fork.or(() -> Optional.of(there).filter(it -> it.seq().equals(seq)));
        Map<EmailId, Integer> arrived = new HashMap<>();
        past.added.values().stream()
                .flatMap(List::stream)
                .forEach(it -> arrived.merge(it, 1, Integer::sum));
        Map<EmailId, Integer> copies = new HashMap<>();
        LostMessage.between(state.orElse(AccountState.EMPTY), now).stream()
                .filter(it -> it.origin().isEmpty())
                .forEach(it -> copies.merge(it.email(), 1, Integer::sum));
        copies.forEach((email, count) -> arrived.merge(email, count, Math::max));
        return new Fork(seq, state, now, there, arrived);
    }

    /** The entry before the first life that only one site has. */
    private static Optional<ModSeq> byLives(AccountState own, AccountState there) {
        Set<Life> one = Set.copyOf(own.lives().later());
        Set<Life> other = Set.copyOf(there.lives().later());
        return Stream.concat(one.stream(), other.stream())
                .filter(it -> one.contains(it) != other.contains(it))
                .map(Life::follows)
                .min(Comparator.comparingLong(ModSeq::value))
                .map(it -> it.isAfter(there.seq()) ? there.seq() : it);
    }

    /** A store can go back without a new life. */
    private static boolean isDisproved(Rescue rescue, AccountId account, ModSeq seq) {
        Optional<EntryId> own = rescue.node().owners().shipped(account).entry(seq);
        return own.isPresent()
                && rescue.former().account(account, own, false).relation()
                        == ShippedLog.Relation.FORKED;
    }

    private static final class Past implements PastVisitor {
        private final ModSeq seq;
        private final ModSeq equivalent;
        private final Map<ModSeq, List<EmailId>> added = new HashMap<>();
        private Optional<AccountState> fork = Optional.empty();

        Past(ModSeq seq, ModSeq equivalent) {
            this.seq = seq;
            this.equivalent = equivalent;
        }

        void reach(AccountState state) {
            boolean isFork = state.seq().equals(seq) || state.seq().equals(equivalent);
            if (isFork && fork.isEmpty() && seq.isAfter(ModSeq.ZERO)) {
                fork = Optional.of(state);
            }
        }

        @Override
        public boolean visit(AccountState before, ModSeq number, Entry entry) {
            reach(before);
            if (number.isAfter(seq) && !entry.change().contents().isEmpty()) {
                added.put(
                        number, entry.change().contents().stream().map(NewMessage::email).toList());
            }
            return true;
        }
    }

    /**
     * Without the state, these are all messages that have changed there since. Their octets then
     * show which are here.
     */
    List<LostMessage> lostMessages() {
        return state.map(it -> LostMessage.between(it, there))
                .orElseGet(() -> LostMessage.changedAfter(seq, there));
    }

    /** The mailboxes at the fork, in the order of their ids. */
    List<MailboxState> mailboxes() {
        return state.map(LostMessage::mailboxesOf).orElse(List.of());
    }

    /** Those of the lost time, always in the same order. */
    List<Revocation> revocations() {
        List<Revocation> all = new ArrayList<>();
        for (MailboxState before : mailboxes()) {
            there.mailbox(before.id())
                    .ifPresent(it -> all.addAll(Revocation.between(before, it.acl())));
        }
        return all;
    }

    /** The UIDs of a mailbox at the fork that programs may have seen vanish. */
    UidSet vanished(MailboxState before) {
        return there.mailbox(before.id())
                .map(it -> before.messages().uids().minus(it.messages().uids()))
                .orElse(UidSet.EMPTY);
    }

    /**
     * Whether the former primary has given UIDs or mod-sequences beyond those that were skipped.
     */
    boolean exceedsTheGap() {
        if (state.isEmpty()) {
            return false;
        }
        boolean hasOwnLife = !Set.copyOf(now.lives().later()).containsAll(there.lives().later());
        if (!hasOwnLife && there.seq().value() - seq.value() >= LifeLimits.NUMBERS) {
            return true;
        }
        long skipped = state.get().seq().equals(seq) ? NewLife.skippedUids(state.get()) : 0;
        return mailboxes().stream().anyMatch(it -> usedUids(it) > skippedUids(it, skipped));
    }

    /** A mailbox that had yet to skip after a gap begins further up. */
    private long skippedUids(MailboxState before, long byPromotion) {
        long pending = state.orElseThrow().nextUid(before).value() - before.uidNext().value();
        return byPromotion == 0 ? 0 : Math.max(byPromotion, pending + LifeLimits.UIDS);
    }

    private long usedUids(MailboxState before) {
        return there.mailbox(before.id())
                .filter(it -> it.uidValidity().equals(before.uidValidity()))
                .map(it -> it.uidNext().value() - before.uidNext().value())
                .orElse(0L);
    }
}
