package io.culver.node.feature.hold;

import io.culver.mailbox.owner.AccountRetention;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.access.Person;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Places holds. It writes an account's row and then reads its state, while a deletion changes the
 * state and then reads the row. So at least one of them notices the other.
 */
record Placing(
        HoldStore store,
        VisibleMatters matters,
        AccountStates states,
        AccountChanges changes,
        AccountRetention retention,
        RandomGenerator random) {
    /** Refuses before it writes anything. Can be repeated after a failure. */
    Matter place(MatterName name, Map<AccountId, LoginName> accounts, Person officer) {
        Optional<Matter> existing = store.matters().find(name);
        Set<AccountId> listed = Set.copyOf(existing.map(store::accounts).orElse(List.of()));
        List<AccountId> added =
                accounts.keySet().stream().filter(it -> !listed.contains(it)).toList();
        requireRoom(name, existing.isEmpty(), listed.size() + added.size());
        accounts.forEach((id, login) -> requirePlaceable(name, id, login));

        store.marks().markHolds();
        Instant now = store.clock().instant();
        // The matter keeps nothing yet, but a repeated command must find the same id.
        Matter matter =
                store.matters()
                        .open(new Matter(HexFormat.of().toHexDigits(random.nextLong()), name, now));
        List<AccountId> cancelled = new ArrayList<>();
        accounts.forEach((id, login) -> {
            if (write(matter, id, Hold.of(matter, login, now))) {
                cancelled.add(id);
            }
        });
        accounts.keySet().forEach(it -> settle(matter, it));

        record(matter, MatterAction.Kind.PLACED, added, officer);
        record(matter, MatterAction.Kind.RELEASE_CANCELLED, cancelled, officer);
        accounts.forEach((id, login) -> {
            var _ = store.list(matter, id, login);
            changes.placed(matter, id);
        });
        // A round may have deleted the matter while it had no accounts.
        if (!store.matters().open(matter).id().equals(matter.id())) {
            throw new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
        }
        return matter;
    }

    private void requireRoom(MatterName name, boolean isNew, int accounts) {
        if (accounts > HoldLimits.ACCOUNTS) {
            throw new MailException(
                    MailError.LIMIT,
                    "a matter has at most " + HoldLimits.ACCOUNTS + " accounts: use a second one");
        }
        if (isNew
                && name.domain().map(it -> store.matters().in(it).size()).orElse(0)
                        >= HoldLimits.MATTERS_OF_DOMAIN) {
            throw new MailException(
                    MailError.LIMIT,
                    "a domain has at most " + HoldLimits.MATTERS_OF_DOMAIN + " matters");
        }
    }

    private void requirePlaceable(MatterName name, AccountId id, LoginName login) {
        if (states.of(id) == KeptAccount.State.FOLLOWING) {
            throw new MailException(
                    MailError.CANNOT,
                    login
                            + " follows another server: preserve it there, or first run 'account open'; nothing was changed");
        }
        long others =
                store.soundHoldsOf(id).stream()
                        .map(Hold::name)
                        .filter(it -> it.domain().equals(name.domain()) && !it.equals(name))
                        .count();
        if (others >= HoldLimits.HOLDS) {
            throw new MailException(
                    MailError.LIMIT, login + " is in " + HoldLimits.HOLDS + " matters already");
        }
    }

    /** Returns whether that has cancelled a release. */
    private boolean write(Matter matter, AccountId id, Hold hold) {
        store.mendIfDamaged(id, hold);
        boolean wasReleased = store.find(id, matter).flatMap(Hold::released).isPresent();
        store.change(
                id,
                matter.id(),
                stored -> Optional.of(stored.orElse(hold).withRelease(Optional.empty())));
        return wasReleased;
    }

    /** Records once what the hold keeps. */
    private void settle(Matter matter, AccountId id) {
        store.change(
                id,
                matter.id(),
                stored -> stored.map(it -> it.keptFrom().isPresent() ? it : settled(it, id)));
    }

    private Hold settled(Hold hold, AccountId id) {
        KeptAccount.State state = states.of(id);
        // The retention may have been shortened since the row was written.
        Instant from = Collections.min(List.of(retention.begin(id, hold.placed()), hold.placed()));
        if (state != KeptAccount.State.ERASED) {
            return hold.keeping(from, state == KeptAccount.State.GONE);
        }
        Optional<Instant> earlier =
                matters.holdsKnownIn(hold.name(), id).stream()
                        .filter(it -> !it.late())
                        .flatMap(it -> it.keptFrom().stream())
                        .min(Comparator.naturalOrder());
        boolean wasKept =
                earlier.isPresent() || (hold.name().domain().isEmpty() && store.lingers(id));
        return hold.keeping(earlier.orElse(from), !wasKept);
    }

    private void record(
            Matter matter, MatterAction.Kind kind, List<AccountId> accounts, Person officer) {
        if (!accounts.isEmpty()) {
            store.actions(matter)
                    .add(
                            MatterAction.of(store.clock().instant(), kind, accounts)
                                    .doneBy(officer.name()));
        }
    }
}
