package io.culver.node.feature.takeover;

import io.culver.accounts.AccountService;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.LoginName;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.hold.evidence.Order;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.LaterAdministrators;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.api.Topic;
import io.culver.runtime.Parallel;
import io.culver.storage.codec.MasterKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Takes over from the later stores and backups that it finds. They are ordered without a clock: by
 * the last restore that each has been through, its <i>era</i>, and then by their number of changes.
 * Of each era, the latest is read.
 */
public final class TakeOverTopic implements Topic, TakeOver {
    private static final int PAGE = 1_000;

    /** Each may have a whole account on the heap. */
    private static final int AT_ONCE = 8;

    private record Source(OtherStores.Candidate candidate, Instant era, Optional<KeyChain> keys) {
        boolean isAfter(Instant own) {
            return era.isAfter(own) || (era.equals(own) && candidate.lead() > 0);
        }
    }

    /** Plans the rotations that a later chain of master keys shows. */
    public interface Rotations {
        List<Repetition> plan(KeyChain later, Runnable alive);
    }

    private final RestoredParts here;
    private final StoreCopy copy;
    private final Rotations rotations;
    private volatile OtherStores others = OtherStores.NONE;

    public TakeOverTopic(
            MailboxService core, AccessTopic access, WebhookTopic events, Rotations rotations) {
        this.rotations = rotations;
        AccountService accounts = core.accounts();
        MailParts mail = core.mail();
        copy = core.copy();
        here =
                new RestoredParts(
                        core.node(),
                        mail.store(),
                        accounts.store(),
                        accounts.accounts(),
                        accounts.names(),
                        accounts.revokedLogins(),
                        accounts.caches(),
                        mail.owners(),
                        mail.identifiers(),
                        mail.globalScripts(),
                        core.secrets(),
                        new LaterAdministrators(access),
                        events);
    }

    /** To be called before the node serves. */
    public void readFrom(OtherStores stores) {
        others = stores;
    }

    @Override
    public Result run(Order order, Caller caller, Runnable alive) {
        var findings = new Findings(order);
        Set<Instant> done = new HashSet<>();
        List<Source> sources = later(order, findings);
        Optional<Source> latest =
                sources.stream().filter(it -> it.era().equals(sources.getLast().era())).findFirst();
        for (Source source : sources) {
            Order ofSource =
                    latest.equals(Optional.of(source)) ? order : order.withoutCredentials();
            if (!done.contains(source.era())
                    && takeOver(source.candidate(), ofSource, caller, findings, alive)) {
                done.add(source.era());
            }
        }
        latest.flatMap(Source::keys)
                .ifPresent(it -> findings.repeat("master key", () -> rotations.plan(it, alive)));
        return findings.result();
    }

    /**
     * By their eras, and the latest of each era first. Backups of this store since its adoption do
     * not count.
     */
    private List<Source> later(Order order, Findings findings) {
        Instant own = copy.lossBeforeRestore();
        Instant adopted =
                copy.since().isPresent() ? Instant.MAX : copy.lastLoss().orElse(Instant.MAX);
        List<Source> all = new ArrayList<>();
        try {
            for (OtherStores.Candidate it : others.find(order.from(), findings::unreadable)) {
                examine(it, findings)
                        .filter(source -> adopted.isAfter(source.era()) && source.isAfter(own))
                        .ifPresent(all::add);
            }
        } catch (RuntimeException failure) {
            findings.unreadable("the former store", String.valueOf(failure.getMessage()));
        }
        all.sort(Comparator.comparing(Source::era).thenComparingLong(it -> -it.candidate().lead()));
        return all;
    }

    /** Absent for a copy that was never adopted. */
    private Optional<Source> examine(OtherStores.Candidate candidate, Findings findings) {
        try (OtherStores.Opened opened = candidate.opener().get()) {
            StoreCopy marks = StoreCopy.of(opened.store(), here.node().clock());
            if (marks.hasNeverServed()) {
                return Optional.empty();
            }
            var keys =
                    new KeyRows(
                            opened.accounts().registry(), MasterKeys.NONE, here.node().random());
            return Optional.of(
                    new Source(
                            candidate, marks.lastLoss().orElse(Instant.EPOCH), keys.soundChain()));
        } catch (RuntimeException failure) {
            findings.unreadable(candidate.place(), String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }

    /** Returns false if an earlier source must stand in for a part of this one. */
    private boolean takeOver(
            OtherStores.Candidate source,
            Order order,
            Caller caller,
            Findings findings,
            Runnable alive) {
        OtherStores.Opened opened;
        try {
            opened = source.opener().get();
        } catch (RuntimeException failure) {
            findings.unreadable(source.place(), String.valueOf(failure.getMessage()));
            return false;
        }
        findings.read(source.place());
        NodeEnvironment node = here.node();
        AccountOwners owners =
                Renewals.owners(
                        opened.store(), node.threads().calls(), node.clock(), node.random());
        try (var later =
                new LaterStore(source.place(), opened, owners, here.secrets().keys(), findings)) {
            var settings = new RestoredSettings(here, later, order, findings);
            if (order.scope() != Scope.CREDENTIALS) {
                settings.holds(caller.rights().contains(Right.HOLDS));
            }
            if (order.scope() != Scope.HOLDS) {
                settings.administrators();
                accounts(it -> new RestoredAccount(here, later, order, findings, it), later, alive);
            }
            if (order.scope() == Scope.ALL) {
                settings.others();
            }
            return later.isWhole();
        }
    }

    private void accounts(
            Function<DirectoryEntry, RestoredAccount> each, LaterStore later, Runnable alive) {
        AccountDirectory directory = here.records().directory();
        directory.forEachDeletion(it -> {
            if (here.accounts().deletion().isRestorable(it)) {
                each.apply(it.entry()).compareDeleted(it);
            }
        });
        Optional<LoginName> after = Optional.empty();
        do {
            AccountDirectory.Page page = directory.page(after, PAGE);
            Parallel.forEach(AT_ONCE, page.entries(), it -> each.apply(it.entry()).compare());
            alive.run();
            after = page.next();
        } while (after.isPresent() && !later.isAway());
    }
}
