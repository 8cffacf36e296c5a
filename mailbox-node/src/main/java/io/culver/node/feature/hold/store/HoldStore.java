package io.culver.node.feature.hold.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Table;
import io.culver.storage.StoreMarks;
import io.culver.storage.catalogue.Section;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The holds of accounts, and the rows of their matters. Keeps nothing in memory. Thread-safe. */
public record HoldStore(Registry registry, StoreMarks marks, Clock clock) {
    private static final int PAGE = 25;

    /**
     * An entry of a matter's index.
     *
     * @param login the account's last known name
     * @param oversized whether it has raised the alarm for its size
     * @param names all that the account was seen to have during the hold
     * @param people the same for the name of its person
     * @param deleted whether the account was deleted when the matter's record was last compared
     *     with it
     */
    public record Member(
            LoginName login,
            boolean oversized,
            List<LoginName> names,
            List<String> people,
            boolean deleted,
            List<String> successors) {
        /** Of each list; the earliest stay, as an order may name them. */
        private static final int MOST = 200;

        public Member(LoginName login, boolean oversized) {
            this(login, oversized, List.of(), List.of(), false, List.of());
        }

        public Member named(LoginName other) {
            return new Member(other, oversized, names, people, deleted, successors);
        }

        public Member sized(boolean isOversized) {
            return new Member(login, isOversized, names, people, deleted, successors);
        }

        public Member compared(boolean isDeleted) {
            return new Member(login, oversized, names, people, isDeleted, successors);
        }

        public Member followedBy(List<AccountId> others) {
            return new Member(
                    login,
                    oversized,
                    names,
                    people,
                    deleted,
                    Stream.concat(successors.stream(), others.stream().map(AccountId::toString))
                            .distinct()
                            .limit(MOST)
                            .toList());
        }

        public Member knownAs(Set<LoginName> more, Optional<String> person) {
            Stream<LoginName> sorted = more.stream().sorted(Comparator.comparing(LoginName::value));
            return new Member(
                    login,
                    oversized,
                    Stream.concat(names.stream(), sorted).distinct().limit(MOST).toList(),
                    Stream.concat(people.stream(), person.stream()).distinct().limit(MOST).toList(),
                    deleted,
                    successors);
        }
    }

    private Table<Holds> tableOf(AccountId account) {
        return new Table<>(registry, CoreSections.HOLD.of(account), Holds.class);
    }

    /** Fails with {@code CORRUPTION} if the account's row is damaged. */
    public List<Hold> holdsOf(AccountId account) {
        return tableOf(account).find(account.toString()).map(Holds::holds).orElse(List.of());
    }

    /** The same, but none if the row is damaged. */
    public List<Hold> soundHoldsOf(AccountId account) {
        return tableOf(account).findIfSound(account.toString()).map(Holds::holds).orElse(List.of());
    }

    /** Fails as {@link #holdsOf}. */
    public Optional<Hold> find(AccountId account, Matter matter) {
        return among(holdsOf(account), matter.id());
    }

    private static Optional<Hold> among(List<Hold> holds, String matter) {
        return holds.stream().filter(it -> it.matter().equals(matter)).findAny();
    }

    /**
     * Adds, changes or ends one hold atomically, and returns it. With the last hold, the account's
     * row goes.
     */
    @CanIgnoreReturnValue
    public Optional<Hold> change(
            AccountId account, String matter, UnaryOperator<Optional<Hold>> change) {
        UnaryOperator<Optional<Holds>> ofRow =
                row -> {
                    List<Hold> holds = new ArrayList<>(row.map(Holds::holds).orElse(List.of()));
                    Optional<Hold> before = among(holds, matter);
                    before.ifPresent(holds::remove);
                    change.apply(before).ifPresent(holds::add);
                    holds.sort(Comparator.comparing(Hold::matter));
                    return holds.isEmpty() ? Optional.empty() : Optional.of(new Holds(holds));
                };
        return tableOf(account)
                .update(account.toString(), ofRow)
                .flatMap(it -> among(it.holds(), matter));
    }

    /**
     * Whether this site keeps the account for a hold that it has seen end while it was a standby.
     */
    public boolean lingers(AccountId account) {
        return registry.find(CoreSections.LINGERING_HOLD.of(account).text(), account.toString())
                .isPresent();
    }

    /**
     * Replaces a damaged row by a hold for each matter that lists the account, and by this one.
     * Releases are lost.
     */
    public void mendIfDamaged(AccountId account, Hold added) {
        tableOf(account).replaceIfDamaged(account.toString(), () -> rebuilt(account, added));
    }

    private Holds rebuilt(AccountId account, Hold added) {
        List<Hold> holds = new ArrayList<>();
        for (Matter matter : matters().stream().toList()) {
            members(matter)
                    .findIfSound(account.toString())
                    .ifPresent(it ->
                            holds.add(
                                    Hold.of(matter, it.login(), matter.opened())
                                            .keeping(Instant.EPOCH, false)));
        }
        if (among(holds, added.matter()).isEmpty()) {
            holds.add(added);
        }
        return new Holds(holds);
    }

    /**
     * Adds the holds of an account that arrives or is rescued. Can be repeated. No hold gets
     * shorter: an arriving release waits its whole time here, and an arriving hold without one
     * cancels this site's. Unknown matters become the installation's, as a domain may have another
     * holder here.
     */
    public void accept(AccountId account, List<Hold> holds) {
        if (holds.isEmpty()) {
            return;
        }
        marks.markHolds();
        for (Hold hold : holds) {
            change(account, hold.matter(), stored -> Optional.of(merged(stored, hold)));
        }
        holds.forEach(it -> index(account, it));
    }

    /**
     * As {@link #accept}, for holds that this installation has lost. A domain keeps its matter if
     * the account still has its name.
     *
     * @param login the account's name here
     */
    public void regain(AccountId account, Optional<LoginName> login, List<Hold> lost) {
        for (Hold hold : lost) {
            mendIfDamaged(account, hold);
            if (login.equals(Optional.of(hold.login())) && matters().of(hold).isEmpty()) {
                matters().open(new Matter(hold.matter(), hold.name(), hold.placed()));
            }
        }
        accept(account, lost);
    }

    private Hold merged(Optional<Hold> stored, Hold arriving) {
        if (arriving.released().isEmpty()) {
            return stored.orElse(arriving).withRelease(Optional.empty());
        }
        return stored.orElse(arriving.withRelease(Optional.of(Countdown.begin(clock.instant()))));
    }

    /** Makes sure that a hold has a matter, which lists the account. */
    public void index(AccountId account, Hold hold) {
        Matter matter = matterOf(hold);
        if (list(matter, account, hold.login())) {
            actions(matter)
                    .add(
                            MatterAction.of(
                                    clock.instant(), MatterAction.Kind.ARRIVED, List.of(account)));
        }
    }

    /** Adds the matter if it is missing. */
    public Matter matterOf(Hold hold) {
        return matters()
                .of(hold)
                .orElseGet(() ->
                        matters().adopt(new Matter(hold.matter(), hold.name(), hold.placed())));
    }

    /** Adds an account to a matter's index. Returns false if it was there. */
    public boolean list(Matter matter, AccountId account, LoginName login) {
        Table<Member> members = members(matter);
        String key = account.toString();
        var member = new Member(login, false);
        return members.findIfSound(key).isEmpty()
                && (members.add(key, member) || members.replaceIfDamaged(key, () -> member));
    }

    /** The sound rows in a slice, by four reads. */
    public Map<AccountId, Holds> in(DirectorySlice slice) {
        return Table.sectionsOf(CoreSections.HOLD, slice)
                .flatMap(it -> new Table<>(registry, it, Holds.class).stream())
                .collect(Collectors.toMap(it -> id(it.getKey()), Map.Entry::getValue));
    }

    public Matters matters() {
        return new Matters(registry);
    }

    /** The accounts in a matter's index, sorted. Includes those whose entries are damaged. */
    public List<AccountId> accounts(Matter matter) {
        return keys(HoldSections.ACCOUNTS, matter).map(HoldStore::id).toList();
    }

    private static AccountId id(String key) {
        return new AccountId(UUID.fromString(key));
    }

    private Stream<String> keys(Section kind, Matter matter) {
        return Registry.scan(registry, kind.at(matter.id()).text(), PAGE).map(Registry.Row::name);
    }

    /** By the ids of the accounts. */
    public Table<Member> members(Matter matter) {
        return new Table<>(registry, HoldSections.ACCOUNTS.at(matter.id()), Member.class);
    }

    /** Does nothing if the matter does not list the account. */
    public void changeMember(Matter matter, AccountId account, UnaryOperator<Member> change) {
        members(matter).update(account.toString(), row -> row.map(change));
    }

    public MatterActions actions(Matter matter) {
        return new MatterActions(registry, matter);
    }

    public Table<HoldRequest> requests(Matter matter) {
        return new Table<>(registry, HoldSections.REQUESTS.at(matter.id()), HoldRequest.class);
    }

    /** Also deletes damaged ones. */
    public void deleteRequests(Matter matter) {
        keys(HoldSections.REQUESTS, matter).forEach(requests(matter)::delete);
    }

    /** Deletes a matter that has no accounts. Can be repeated. */
    public void delete(Matter matter) {
        deleteRequests(matter);
        var actions =
                new Table<>(registry, HoldSections.ACTIONS.at(matter.id()), MatterAction.class);
        keys(HoldSections.ACTIONS, matter).forEach(actions::delete);
        matters().delete(matter);
        if (!accounts(matter).isEmpty()) {
            matters().open(matter); // an account was added meanwhile
        }
    }

    /** What a matter has recorded of an account that it holds. */
    public static Optional<Member> member(Registry registry, Hold hold, AccountId account) {
        return new Table<>(registry, HoldSections.ACCOUNTS.at(hold.matter()), Member.class)
                .findIfSound(account.toString());
    }
}
