package io.culver.node.feature.past.undo;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.RecoveryPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Follows the names that mailboxes would have without the changes of a program. */
final class MailboxTrails {
    private final Map<MailboxId, MailboxName> formerNames = new HashMap<>();

    /** All deleted mailboxes, as any may be the home of a message. */
    private final Map<MailboxId, MailboxState> deleted = new HashMap<>();

    private final Set<MailboxId> createdByProgram = new HashSet<>();
    private final Set<MailboxId> deletedByProgram = new HashSet<>();

    int size() {
        return formerNames.size() + deleted.size() + createdByProgram.size();
    }

    void created(NewMailbox mailbox, boolean isByProgram) {
        if (isByProgram) {
            createdByProgram.add(mailbox.id());
        } else {
            deletedByProgram.removeIf(it -> isSame(it, mailbox.id(), mailbox.name()));
        }
    }

    void deleted(MailboxState mailbox, boolean isByProgram) {
        deleted.put(mailbox.id(), mailbox.with(Messages.NONE));
        if (isByProgram && !createdByProgram.contains(mailbox.id())) {
            deletedByProgram.add(mailbox.id());
        }
    }

    /** The program renamed these mailboxes. */
    void renamedByProgram(List<MailboxState> tree) {
        tree.forEach(it -> formerNames.putIfAbsent(it.id(), it.name()));
    }

    /**
     * Others renamed a mailbox. It keeps that name, and so do those that just went along with it.
     *
     * @param tree the mailbox and those below it, parents first
     */
    void renamedByOthers(List<MailboxState> tree, MailboxName to) {
        MailboxName from = tree.getFirst().name();
        MailboxName former = formerNames.get(tree.getFirst().id());
        if (former == null) {
            formerNames.replaceAll(
                    (_, name) -> name.isBelow(from) ? rebased(name, from, to) : name);
        } else {
            tree.forEach(it -> formerNames.remove(it.id(), rebased(it.name(), from, former)));
        }
    }

    private static MailboxName rebased(MailboxName name, MailboxName from, MailboxName to) {
        try {
            return name.rebase(from, to);
        } catch (IllegalArgumentException tooLong) {
            return name;
        }
    }

    /** Whether the other mailbox is the home, or has taken its name after it was deleted. */
    boolean isSame(MailboxId home, MailboxId other, MailboxName otherName) {
        return home.equals(other)
                || (deleted.containsKey(home) && nameOfDeleted(home).equals(otherName));
    }

    private MailboxName nameOfDeleted(MailboxId mailbox) {
        return formerNames.getOrDefault(
                mailbox, Objects.requireNonNull(deleted.get(mailbox)).name());
    }

    /** Plans the former names, as far as they are free, and the mailboxes that it deleted. */
    void plan(RecoveryPlan plan) {
        List<Map.Entry<MailboxId, MailboxName>> wanted = new ArrayList<>(formerNames.entrySet());
        wanted.removeIf(it -> deleted.containsKey(it.getKey()));
        wanted.sort(Map.Entry.comparingByValue());
        // One rename may free the name for another.
        for (boolean isRenamed = true; isRenamed; ) {
            isRenamed = false;
            for (var it : List.copyOf(wanted)) {
                boolean isBack = plan.nameOf(it.getKey()).equals(Optional.of(it.getValue()));
                if (!waitsFor(it.getValue(), wanted, plan)
                        && (isBack || plan.rename(it.getKey(), it.getValue()))) {
                    wanted.remove(it);
                    isRenamed = true;
                }
            }
        }
        plan.keep(
                wanted.stream()
                        .filter(it -> !plan.nameOf(it.getKey()).equals(Optional.of(it.getValue())))
                        .count());
        deletedByProgram.forEach(it -> home(it, plan));
    }

    /** Whether a mailbox above this name may still be renamed, and take it along. */
    private static boolean waitsFor(
            MailboxName name, List<Map.Entry<MailboxId, MailboxName>> wanted, RecoveryPlan plan) {
        return wanted.stream()
                .anyMatch(it -> plan.nameOf(it.getKey()).filter(name::isBelow).isPresent());
    }

    /** The name of a mailbox after the plan, which creates it if it was deleted. */
    MailboxName home(MailboxId mailbox, RecoveryPlan plan) {
        return plan.nameOf(mailbox)
                .orElseGet(() -> {
                    plan.recreate(
                            Objects.requireNonNull(deleted.get(mailbox)), nameOfDeleted(mailbox));
                    return nameOfDeleted(mailbox);
                });
    }
}
