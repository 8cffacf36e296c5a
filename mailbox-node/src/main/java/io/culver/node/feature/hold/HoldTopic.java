package io.culver.node.feature.hold;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.AccountLog;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.feature.hold.store.HoldSites;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Legal holds. */
public final class HoldTopic implements Topic {
    public static final Commands<HoldTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddHold.class,
                            ListHolds.class,
                            ShowHold.class,
                            ReleaseHold.class,
                            ApproveRequest.class,
                            WithdrawRequest.class),
                    Map.of("hold", "Keeps accounts for a court or an authority, in secret."));

    private final HoldStore store;
    private final VisibleMatters matters;
    private final NamedAccounts named;
    private final AccountStates states;
    private final Placing placing;
    private final Approvals approvals;
    private final Releases releases;
    private final DailyCheck check;
    private final DeletionGuard guard;

    private final AtomicInteger oversized = new AtomicInteger();
    private final AtomicInteger readdressed = new AtomicInteger();
    private final Neighbours neighbours;

    /**
     * What holds need of other topics.
     *
     * @param bucketRisks how the buckets could lose mail
     * @param isPrimary a standby changes no hold
     */
    public record Neighbours(
            AccessTopic access,
            StoredFiles files,
            Supplier<List<String>> bucketRisks,
            HoldSites sites,
            BooleanSupplier isPrimary) {}

    public HoldTopic(MailboxService core, boolean fourEyes, Neighbours neighbours) {
        this.neighbours = neighbours;
        AccessTopic access = neighbours.access();
        AccountDirectory directory = core.accounts().store().directory();
        AccountDeletion deletions = core.accounts().accounts().deletion();
        AccountLog logs = core.mail().store().accountLog();
        guard = core.mail().owners().guard();
        store =
                new HoldStore(
                        core.accounts().store().registry(),
                        core.mail().store().marks(),
                        core.node().clock());
        matters = new VisibleMatters(store, directory, logs);
        named =
                new NamedAccounts(
                        directory, core.accounts().forms(), core.accounts().accounts(), matters);
        states = new AccountStates(store, logs, directory, deletions, access.access());
        var changes = new AccountChanges(store, logs, directory);
        placing =
                new Placing(
                        store,
                        matters,
                        states,
                        changes,
                        core.mail().owners().retention(),
                        core.node().random());
        Supplier<String> era = () -> neighbours.sites().term() + " " + core.copy().era();
        approvals = new Approvals(store, matters, access.callers(), access.access(), era, fourEyes);
        releases = new Releases(store, neighbours.files(), core.copy());
        check = new DailyCheck(store, states, core.mail().owners(), directory, changes, approvals);

        Gauge.builder("culver_holds_readdressed", readdressed, AtomicInteger::get)
                .register(core.node().meters());
        Gauge.builder("culver_holds_oversized", oversized, AtomicInteger::get)
                .register(core.node().meters());

        deletions.add(changes);
        core.accounts().accounts().names().onLoss(changes::renamed);
        access.dismissals().beforeTakingAway(store.matters()::takeFrom);
        // Releases before 0.5 cannot read a list of administrators in which one has the right.
        access.administrators().beforeAddingOfficer(store.marks()::markHolds);
    }

    public HoldStore store() {
        return store;
    }

    public VisibleMatters matters() {
        return matters;
    }

    public Approvals approvals() {
        return approvals;
    }

    NamedAccounts named() {
        return named;
    }

    Releases releases() {
        return releases;
    }

    Placing placing() {
        return placing;
    }

    public HoldSites sites() {
        return neighbours.sites();
    }

    /** Reads the holds of these accounts anew. */
    List<KeptAccount> shown(Matter matter, Map<AccountId, LoginName> accounts, Caller caller) {
        List<Custodian> read = new ArrayList<>();
        accounts.forEach((id, login) -> read.add(new Custodian(id, login, store.find(id, matter))));
        return shown(matter, read, caller);
    }

    List<KeptAccount> shown(Matter matter, List<Custodian> accounts, Caller caller) {
        return accounts.stream()
                .map(it -> states.shown(matter, it, caller))
                .sorted(Comparator.comparing(it -> it.account().value()))
                .toList();
    }

    /** Waits for the standby. Customers are not told the names of buckets and sites. */
    List<String> warnings(List<AccountId> accounts, Caller caller) {
        List<String> all = new ArrayList<>(neighbours.bucketRisks().get());
        sites().awaitShipped(accounts).ifPresent(all::add);
        return all.isEmpty() || caller.hasAllDomains()
                ? all
                : List.of(
                        "a failure of this installation could lose the hold or its mail: ask the operator");
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(Duration.ofHours(4), "hold-releases", this::countIfLeading)
                        .firstAfter(Duration.ofMinutes(10)),
                Round.every(Duration.ofDays(1), "hold-checks", this::checkOwn)
                        .firstAfter(Duration.ofHours(1)));
    }

    private void countIfLeading(Pass pass) {
        if (pass.leads()) {
            countReleases(pass::giveWay);
        }
    }

    /** One pass of the round that ends released holds. */
    public void countReleases() {
        countReleases(() -> {});
    }

    private void countReleases(Runnable giveWay) {
        // A restored store may lack that a release was cancelled.
        if (neighbours.isPrimary().getAsBoolean() && !guard.isPaused()) {
            releases.count(giveWay);
        }
    }

    private void checkOwn(Pass pass) {
        var found = new AtomicInteger();
        var elsewhere = new AtomicInteger();
        if (neighbours.isPrimary().getAsBoolean()) {
            pass.forEachOwn(
                    DirectorySlice.ALL,
                    it -> {
                        found.addAndGet(check.run(it, pass::giveWay));
                        elsewhere.addAndGet(check.countReaddressed(it));
                    });
        }
        oversized.set(found.get());
        readdressed.set(elsewhere.get());
    }
}
