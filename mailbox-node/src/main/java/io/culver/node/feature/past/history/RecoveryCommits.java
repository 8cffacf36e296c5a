package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccessControlList;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries out a {@link RecoveryPlan}, or only counts what it would do. No step takes effect twice,
 * also if another node runs the same plan; and each leaves a state from which a new plan continues.
 */
final class RecoveryCommits {
    private final RecoveryPlan plan;
    private final RecoveryRun run;
    private final AccountOwner owner;
    private final MessageRestorer restorer;
    private final Request.RestoreMessages.Scope scope;

    RecoveryCommits(
            RecoveryPlan plan, MessageRestorer restorer, Request.RestoreMessages.Scope scope) {
        this.plan = plan;
        this.run = restorer.run();
        this.owner = restorer.owner();
        this.restorer = restorer;
        this.scope = scope;
    }

    /**
     * Makes its checks before the first change. Fails as {@link QuotaRoom#check} and {@link
     * NewReaders#check}.
     */
    Recovered carryOut() {
        QuotaRoom room = new QuotaRoom(plan.now());
        List<Recovered.Mailbox> planned = new ArrayList<>();
        plan.targets().forEach((name, target) -> planned.add(count(name, target, room)));
        planned.removeIf(it -> !it.isChanged());
        List<Recovered.Shortage> shortages = room.check(owner.quota().limits(), run);
        List<NewReaders.Reader> readers = planned.stream().flatMap(this::newReaders).toList();
        run.admit(readers);
        if (run.isPreview()) {
            return new Recovered(planned, plan.kept(), shortages, examples()).with(readers);
        }
        restorer.expect(
                planned.stream()
                        .mapToLong(it -> it.restored() + it.moved() - carried(it.name()))
                        .sum());
        plan.renames().forEach(this::rename);
        planned.forEach(this::prepare);
        List<Recovered.Mailbox> filled = planned.stream().map(this::fill).toList();
        // Last, as what came back may be the other copy.
        List<Recovered.Mailbox> done = filled.stream().map(this::removeCopies).toList();
        return new Recovered(
                        done.stream().filter(Recovered.Mailbox::isChanged).toList(), plan.kept())
                .with(readers);
    }

    /** A mailbox that is only renamed back keeps its readers. */
    private Stream<NewReaders.Reader> newReaders(Recovered.Mailbox it) {
        if (it.restored() == 0 && target(it).moves.isEmpty()) {
            return Stream.of();
        }
        AccessControlList list = FormerReaders.listOf(it.name(), plan::named);
        AccessControlList coming =
                target(it)
                        .past
                        .filter(_ -> it.isCreated())
                        .map(past -> new RestoredFolder(it.name(), past.use(), past.acl()))
                        .map(folder -> folder.listBelow(list))
                        .orElse(list);
        return plan.readers().missingIn(it.name(), coming, run.readers()).stream();
    }

    private Recovered.Mailbox count(MailboxName name, RecoveryPlan.Target target, QuotaRoom room) {
        Optional<MailboxState> existing = plan.named(name);
        long restored = target.restores.stream().mapToLong(it -> room.add(it.get())).sum();
        long moved = target.moves.values().stream().mapToLong(it -> it.build().size()).sum();
        boolean isCreated = existing.isEmpty() && (restored + moved > 0 || target.past.isPresent());
        if (isCreated) {
            room.addMailbox(name);
        } else if (existing.isPresent()
                && plan.renames().stream().anyMatch(it -> it.to().equals(name))) {
            name.parent().ifPresent(room::addMailbox);
        }
        UidSet.Builder flagged = UidSet.builder();
        target.flags.forEach((marking, uids) -> {
            if (plan.nameOf(marking.mailbox()).equals(Optional.of(name))) {
                flagged.addAll(uids.build());
            }
        });
        return new Recovered.Mailbox(
                name,
                isCreated,
                existing.map(MailboxState::name).filter(it -> !it.equals(name)),
                restored,
                moved + carried(name),
                flagged.build().size(),
                target.removals.build().size() + target.deletions.build().size());
    }

    private List<NewMessage> examples() {
        return plan.targets().keySet().stream()
                .flatMap(this::returning)
                .limit(PastLimits.EXAMPLES)
                .toList();
    }

    private Stream<NewMessage> returning(MailboxName name) {
        RecoveryPlan.Target target = plan.target(name);
        List<SelectedRows> moved = new ArrayList<>();
        if (carried(name) > 0) {
            moved.addAll(plan.named(name).orElseThrow().messages().all());
        }
        target.moves.forEach((source, uids) ->
                moved.addAll(plan.now().requireMailbox(source).messages().select(uids.build())));
        return Stream.concat(
                NewMessage.stream(moved), target.restores.stream().flatMap(Supplier::get));
    }

    /** The number of messages that are in a mailbox while it is renamed. */
    private long carried(MailboxName name) {
        return plan.named(name)
                .filter(it -> !it.name().equals(name))
                .map(it -> it.messages().count())
                .orElse(0L);
    }

    private void rename(RecoveryPlan.Rename it) {
        try {
            if (isNamed(it.mailbox(), it.from())) {
                restorer.execute(new Request.RenameMailbox(it.from(), it.to()));
            }
        } catch (MailException refusal) {
            if (!isNamed(it.mailbox(), it.to())) {
                throw refusal;
            }
        }
    }

    private boolean isNamed(MailboxId mailbox, MailboxName name) {
        return owner.current().mailbox(mailbox).filter(it -> it.name().equals(name)).isPresent();
    }

    /** Creates the mailbox, and subscribes to it: many programs show no others. */
    private void prepare(Recovered.Mailbox it) {
        Optional<MailboxState> past = target(it).past;
        if (it.isCreated() && past.isPresent()) {
            Optional<SpecialUse> use = past.get().use().filter(found -> mayHave(it.name(), found));
            new RestoredFolder(it.name(), use, past.get().acl()).create(owner);
        } else if (it.isCreated()) {
            restorer.create(it.name(), Optional.empty());
        }
        if (past.isPresent() || it.renamedFrom().isPresent()) {
            restorer.execute(new Request.Subscribe(it.name()));
        }
        it.renamedFrom()
                .filter(name -> plan.named(name).isEmpty())
                .ifPresent(name -> restorer.execute(new Request.Unsubscribe(name)));
    }

    private boolean mayHave(MailboxName name, SpecialUse use) {
        return !DiscardedMail.declaredKindOf(plan.now(), name).equals(Optional.of(SpecialUse.TRASH))
                && owner.current().mailboxes().stream()
                        .noneMatch(it -> it.use().equals(Optional.of(use)));
    }

    private Recovered.Mailbox fill(Recovered.Mailbox it) {
        RecoveryPlan.Target target = target(it);
        target.flags.forEach((marking, uids) ->
                restorer.changeFlags(marking.mailbox(), uids.build(), marking.change()));
        long moved = carried(it.name());
        for (var from : target.moves.entrySet()) {
            moved += restorer.move(from.getKey(), from.getValue().build(), it.name());
        }
        long restored = 0;
        for (var messages : target.restores) {
            restored += restorer.restore(it.name(), messages.get(), plan.now().seq(), scope).size();
        }
        return new Recovered.Mailbox(
                it.name(), it.isCreated(), it.renamedFrom(), restored, moved, it.flagged(), 0);
    }

    private Recovered.Mailbox removeCopies(Recovered.Mailbox it) {
        long removed =
                plan.named(it.name())
                        .map(mailbox ->
                                restorer.removeCopies(mailbox.id(), target(it).removals.build())
                                        + restorer.remove(mailbox, target(it).deletions.build()))
                        .orElse(0L);
        return new Recovered.Mailbox(
                it.name(),
                it.isCreated(),
                it.renamedFrom(),
                it.restored(),
                it.moved(),
                it.flagged(),
                removed);
    }

    private RecoveryPlan.Target target(Recovered.Mailbox mailbox) {
        return plan.target(mailbox.name());
    }
}
