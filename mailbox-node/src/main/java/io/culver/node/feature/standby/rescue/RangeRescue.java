package io.culver.node.feature.standby.rescue;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.LaterChanges;
import io.culver.node.feature.standby.store.SettingRow;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.walk.SliceRange;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one stage for the accounts and records in a range of slices. Any node can do that. For one
 * use.
 */
public final class RangeRescue {
    private static final Logger log = LoggerFactory.getLogger(RangeRescue.class);

    /**
     * The argument of the job.
     *
     * @param site the id of the former primary
     * @param certain whether a difference of records without a note of {@link LaterChanges} is a
     *     change of the lost time
     * @param by the administrator who has given the command
     */
    public record Order(
            String site,
            int term,
            boolean certain,
            boolean preview,
            Optional<LoginName> by,
            Stage stage,
            SliceRange range) {}

    /**
     * A note of the job. A stage that changes something sends only one, so a node that repeats the
     * job hides no failure.
     *
     * @param lastCommands those for the end of the file
     */
    public record Report(
            long messages,
            long failed,
            List<Outcome> outcomes,
            List<String> commands,
            List<String> lastCommands) {}

    /** With the key, as two accounts can have had one name. */
    public record Outcome(RecordKey key, Rescued rescued) {}

    private final Rescue rescue;
    private final Order order;
    private final Consumer<News> out;
    private final NamedOutcomes outcomes = new NamedOutcomes();
    private final List<LostChange> changes = new ArrayList<>();
    private long length;
    private long messages;
    private long failed;

    private RangeRescue(RescueParts parts, Order order, Consumer<News> out) {
        rescue = new Rescue(parts, parts.node().former(order.site), order.term, order.preview);
        this.order = order;
        this.out = out;
    }

    /** It mostly waits for the other site, and so keeps no work slot. */
    public static AccountJob job(RescueParts parts) {
        return new AccountJob(
                "rescue",
                AccountJob.Kind.STORE,
                RescueLimits.RANGES_AT_ONCE,
                (job, out) -> {
                    Order order = RecordJson.readResult(Order.class, job.argument());
                    Step.pause(new RangeRescue(parts, order, out)::run);
                });
    }

    /**
     * Compares everything: the former primary's list of changes lacks what its standby has left
     * out.
     */
    private void run() {
        Set<RecordKey> there = new LinkedHashSet<>();
        List<RecordKey> ofHolds = new ArrayList<>();
        Consumer<RecordKey> sort =
                key -> {
                    if (matters(key)) {
                        there.add(key);
                    } else if (!order.preview && LostHolds.isFor(order.stage, key)) {
                        ofHolds.add(key);
                    }
                };
        rescue.former().keys(order.range.slices(), keys -> keys.forEach(sort));
        if (!ofHolds.isEmpty()) {
            new LostHolds(rescue)
                    .bring(
                            ofHolds,
                            rescue.here().formers().find(order.site).orElseThrow().replaced());
        }
        if (order.stage == Stage.MAIL) {
            visit(there.stream().filter(RecordKey::isAccount).toList(), _ -> true);
            Parallel.forEach(
                    SiteLimits.AT_ONCE,
                    there.stream().filter(it -> !it.isAccount()).toList(),
                    this::recordShare);
        } else {
            Set<RecordKey> own = new LinkedHashSet<>();
            rescue.node()
                    .records()
                    .keys(
                            order.range.slices(),
                            keys -> keys.stream().filter(this::matters).forEach(own::add));
            // Stores of two kinds have a key in different slices. It is handled in one of them.
            Set<RecordKey> both = new LinkedHashSet<>(there);
            both.addAll(own);
            visit(both, it -> (it.exists() ? there : own).contains(it.key()));
        }
        report();
    }

    private boolean matters(RecordKey key) {
        if (order.stage == Stage.MAIL) {
            return key.isAccount() || (key.kind() == RecordKey.Kind.SHARING && !order.preview);
        }
        return key.isAccount() || key.equals(RecordKey.SCRIPTS) || SettingRow.of(key).isPresent();
    }

    private void visit(Collection<RecordKey> keys, Predicate<Survey.Found> isWanted) {
        var origin = new Origin.Operator(order.by, false);
        Function<Survey.Found, Findings> step = it -> CallOrigin.during(origin, () -> handle(it));
        rescue.survey(keys)
                .forEach(some -> {
                    Parallel.map(SiteLimits.AT_ONCE, some.stream().filter(isWanted).toList(), step)
                            .forEach(this::add);
                    out.accept(News.NONE);
                });
    }

    private Findings handle(Survey.Found found) {
        var findings =
                new Findings(
                        found.key(),
                        found.record()
                                .map(it -> it.entry().login().value())
                                .orElse(found.key().toString()));
        try {
            if (found.damage().isPresent()) {
                throw new MailException(MailError.CORRUPTION, found.damage().get());
            }
            if (found.key().isAccount()) {
                account(found, findings);
            } else {
                take(LostRow.of(rescue, found), findings);
            }
        } catch (MailException failure) {
            fail(failure, findings);
        } finally {
            if (!findings.outcome().isNothing()) {
                log.atInfo()
                        .addKeyValue("outcome", findings.outcome().toString())
                        .addKeyValue("preview", order.preview)
                        .log("Rescue has found a difference");
            }
        }
        return findings;
    }

    /**
     * No mail comes while a revocation may be missing. Damage holds up no other account, and the
     * later stages report it.
     */
    private void fail(MailException failure, Findings findings) {
        if (order.stage != Stage.REVOCATIONS) {
            findings.failure = Optional.of(String.valueOf(failure.getMessage()));
        } else if (failure.error() != MailError.CORRUPTION) {
            throw failure.withText(findings.name + ": " + failure.getMessage());
        }
    }

    private void account(Survey.Found found, Findings findings) {
        AccountId id = found.key().id();
        var account = new AccountRescue(rescue, id, found, findings);
        Optional<LoginName> login = rescue.here().entry(id).map(DirectoryEntry::login);
        login.ifPresent(it -> findings.name = it.value());
        if (order.stage == Stage.MAIL) {
            account.bringMail();
            return;
        }
        rescue.node()
                .records()
                .record(id)
                .ifPresent(own -> take(new LostRecord(rescue, own).against(found), findings));
        if (login.isEmpty()) {
            if (order.stage == Stage.REVOCATIONS) {
                account.joinGroupsIfNew();
            }
            return;
        }
        if (order.stage == Stage.COMMANDS) {
            account.withFork(fork -> {
                LostSettings.of(rescue, login.get(), fork).forEach(findings::leaveToOperator);
                account.mailAside(fork).forEach(findings::leaveToOperator);
            });
            return;
        }
        if (!order.preview) {
            LaterChanges.duringRescue(order.term, () -> listInGroups(id, login.get()));
        }
        try {
            account.revokeRights();
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", id)
                    .setCause(failure)
                    .log("Rights not revoked; that is repeated before the account's mail comes");
        }
    }

    /**
     * {@link Readers} relies on the lists of groups, which a standby fetches apart from the user's
     * own record.
     */
    private void listInGroups(AccountId user, LoginName login) {
        SharingRecords sharing = rescue.node().core().accounts().sharing();
        for (GroupName group : rescue.groups().recorded(user)) {
            if (sharing.find(Groups.usersOf(group), user).isEmpty()) {
                sharing.put(Groups.usersOf(group), new SharingRecords.Owner(user, login));
            }
        }
    }

    private void take(List<LostChange> lost, Findings findings) {
        for (LostChange found : lost) {
            LostChange change =
                    order.certain ? found : found.doubted("either site may have changed this");
            if (order.stage == Stage.REVOCATIONS && change.revocation().isPresent()) {
                change.revocation()
                        .filter(_ -> !order.preview)
                        .ifPresent(it -> LaterChanges.duringRescue(order.term, it));
                findings.remarks.add(
                        "revocation: " + change.text().replace(findings.name + ": ", ""));
            } else if (order.stage == Stage.REVOCATIONS && found.revocation().isPresent()) {
                // Named now, so that the accounts with mail do not take its place.
                change.kind().ifPresent(findings.kinds::add);
            } else if (order.stage == Stage.COMMANDS
                    && (change.revocation().isEmpty() || !order.preview)) {
                findings.leaveToOperator(change);
            }
        }
    }

    /**
     * A standby fetches rights apart from the record by which the guest finds the mailbox, and may
     * have got only the rights.
     */
    private void recordShare(RecordKey key) {
        AccountId user = SiteRecords.id(key.section());
        AccountId owner = SiteRecords.id(key.name());
        SharingRecords sharing = rescue.node().core().accounts().sharing();
        Optional<DirectoryEntry> entry =
                sharing.find(user, owner).isPresent()
                        ? Optional.empty()
                        : rescue.here().entry(owner);
        if (entry.isPresent()
                && rescue.node()
                        .store()
                        .accountLog()
                        .head(owner)
                        .filter(Head::isOpen)
                        .isPresent()) {
            AccountState state = rescue.node().owners().owner(owner).currentOutline();
            if (AclIdentifiers.shares(state).users().contains(user)) {
                sharing.put(
                        user,
                        new SharingRecords.Owner(
                                owner, entry.get().login(), state.isSharedAccount()));
            }
        }
    }

    private void add(Findings findings) {
        messages += findings.messages;
        failed += findings.failure.isPresent() ? 1 : 0;
        outcomes.add(findings.key, findings.outcome());
        for (LostChange change : findings.changes) {
            changes.add(change);
            length += change.line().length();
            if (length >= RescueLimits.REPORT_LENGTH) {
                report();
            }
        }
    }

    private void report() {
        var report = new Report(messages, failed, outcomes.take(), lines(false), lines(true));
        out.accept(News.noted(RecordJson.write(report)));
        messages = 0;
        failed = 0;
        length = 0;

        changes.clear();
    }

    private List<String> lines(boolean areLast) {
        return changes.stream().filter(it -> it.isLast() == areLast).map(LostChange::line).toList();
    }
}
