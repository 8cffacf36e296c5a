package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Location;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.node.feature.bucket.domain.Parcel.Stage;
import io.culver.node.feature.bucket.domain.Schedule;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Visits accounts, and does all that is due for their parcels. Any number of nodes may do so at
 * once. Thread-safe.
 */
public final class Mover {
    /** How often a command looks whether another node has finished a step. */
    static final Duration POLL = Duration.ofSeconds(2);

    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final Pace pace;
    private final Packer packer;
    private final ParcelCheck check;
    private final RowDeletion deletion;

    /**
     * Moves nothing yet.
     *
     * @param source reads from rows and from parcels
     */
    public Mover(ObjectEnvironment environment, MoverPorts ports, Store source) {
        this.environment = environment;
        this.ports = ports;
        pace = new Pace(environment.config().rate(), environment.clock(), environment.pause());
        packer = new Packer(environment, ports, source, pace);
        check = new ParcelCheck(environment, pace);
        deletion = new RowDeletion(environment, ports, check, pace);
    }

    /**
     * Visits an account if its schedule says so, which costs one read. Fails with {@link
     * BucketException} or a refusal.
     */
    public void visitIfDue(AccountId account, Tally tally) {
        Schedule schedule = environment.records().schedule(account);
        if (isDue(schedule)) {
            visit(account, schedule, Optional.empty(), tally, false);
        }
    }

    private boolean isDue(Schedule schedule) {
        Instant now = environment.now();
        return !schedule.due().isAfter(now) || schedule.due().isAfter(now.plus(interval()));
    }

    /**
     * Keeps the parcels of a deleted account readable, as a legal hold can keep it for years: seals
     * its key anew, and replaces lost or missing copies. Moves no mail, and deletes no rows.
     */
    public void visitDeletedIfDue(AccountId account, Tally tally) {
        if (environment.keys().find(account).isEmpty()) {
            return;
        }
        Schedule schedule = environment.records().schedule(account);
        if (isDue(schedule)) {
            visit(account, schedule, Optional.empty(), tally, true);
        }
    }

    /**
     * Moves all old mail of an account, without waiting for its partitions to fill.
     *
     * @param begun when the command began; later mail does not count
     */
    public void visitNow(AccountId account, Instant begun, Tally tally) {
        visit(account, environment.records().schedule(account), Optional.of(begun), tally, false);
    }

    /** Whether no return has stopped moving. */
    public boolean isMoving() {
        return environment
                .records()
                .installation()
                .filter(it -> it.direction() == Installation.Direction.TO_BUCKETS)
                .isPresent();
    }

    /** Mail that arrives now is not due before. */
    private Duration interval() {
        return Collections.min(List.of(environment.times().after(), ObjectLimits.VISIT));
    }

    private void visit(
            AccountId account,
            Schedule schedule,
            Optional<Instant> begun,
            Tally tally,
            boolean isDeleted) {
        environment.watch().requireSound();
        if (!isMoving()) {
            throw new MailException(MailError.CANNOT, "'culver objects return' has stopped moving");
        }
        Instant now = environment.now();
        ContentAges contentAges =
                isDeleted
                        ? new ContentAges(new EmailId(1), Lives.FIRST)
                        : ports.contentAges(account);
        var visit = new Visit(account, contentAges, tally, now.plus(interval()));
        var toMove =
                new MessagesToMove(
                        contentAges,
                        environment.config(),
                        begun.orElse(now),
                        begun.isPresent(),
                        schedule.scanned());
        boolean isAudit =
                !schedule.audited()
                        .isAfter(begun.orElseGet(() -> now.minus(environment.times().audit())));
        var partitions = new Partitions(visit, toMove, isAudit, !isDeleted);
        environment.keys().reseal(account);
        partitions.visitAll();
        Instant audited = isAudit ? now : schedule.audited();
        environment
                .records()
                .changeSchedule(
                        account,
                        stored ->
                                new Schedule(
                                        nextVisit(visit, schedule, stored),
                                        audited,
                                        toMove.scanned()));
    }

    /**
     * {@link LargeMail} may have come during the visit. It then changes the schedule, if there is
     * one.
     */
    private Instant nextVisit(Visit visit, Schedule before, Schedule stored) {
        if (environment.config().large().isPresent()
                && (!stored.equals(before) || stored.equals(Schedule.NEW))) {
            visit.dueAt(environment.now().plus(environment.times().early()));
        }
        return visit.due();
    }

    /** The partitions of one visit. */
    private final class Partitions {
        private final Visit visit;
        private final AccountId account;
        private final MessagesToMove toMove;
        private final boolean isAudit;
        private final boolean deletesRows;

        /** For each bucket, the sizes of the account's objects; listed at first use. */
        private final List<Map<String, Long>> listed = new ArrayList<>();

        /** Of a partition; the others are visited all the same. */
        private Optional<RuntimeException> failure = Optional.empty();

        Partitions(Visit visit, MessagesToMove toMove, boolean isAudit, boolean deletesRows) {
            this.visit = visit;
            this.account = visit.account();
            this.toMove = toMove;
            this.isAudit = isAudit;
            this.deletesRows = deletesRows;
        }

        void visitAll() {
            NavigableSet<Long> unlabelled = toMove.partitions();
            environment
                    .records()
                    .forEachLabel(
                            account,
                            0,
                            (partition, label) -> {
                                unlabelled.remove(partition);
                                tryVisit(partition, label);
                            });
            unlabelled.forEach(it -> tryVisit(it, () -> Label.EMPTY));
            if (failure.isPresent()) {
                throw failure.get();
            }
        }

        private void tryVisit(long partition, Supplier<Label> label) {
            try {
                environment.watch().requireSound();
                visit(partition, label.get());
            } catch (BucketException e) {
                if (e.fault() != BucketFault.FORGETS || !environment.watch().isSound()) {
                    throw e;
                }
                failure = Optional.of(e);
            } catch (MailException e) {
                e.rethrowUnless(MailError.CORRUPTION);
                failure = Optional.of(e);
            }
        }

        private void visit(long partition, Label listed) {
            Label label =
                    forEach(
                            partition,
                            listed,
                            this::isAbandoned,
                            it ->
                                    environment
                                            .records()
                                            .changeLabel(
                                                    account,
                                                    partition,
                                                    now -> now.dropping(it.id(), Stage.PLANNED)));
            label =
                    forEach(
                            partition,
                            label,
                            it ->
                                    isAudit
                                            && it.stage().isInstalled()
                                            && it.copies() >= environment.buckets().size()
                                            && !isListed(it),
                            it -> check.isPresent(visit, partition, it));
            Set<EmailId> pending = label.emails(it -> !it.stage().isInstalled());
            label =
                    forEach(
                            partition,
                            label,
                            it -> needsRewriting(it) && Collections.disjoint(it.emails(), pending),
                            it -> packer.rewrite(visit, partition, it));
            List<EmailId> chosen = toMove.of(partition, label, visit);
            if (!chosen.isEmpty()) {
                packer.pack(visit, chosen, Optional.empty());
                label = environment.records().label(account, partition);
            }
            label =
                    forEach(
                            partition,
                            label,
                            this::hasSettled,
                            it -> pace.withParcel(() -> check.install(visit, partition, it)));
            if (deletesRows) {
                label.installed().forEach(it -> deletion.run(visit, partition, it));
            }
            if (label.parcels().stream().anyMatch(it -> it.stage() == Stage.PLANNED)) {
                visit.waitsUntil(environment.now().plus(POLL));
            }
        }

        /** Runs a step for the parcels that need it, and returns the label as it is then. */
        private Label forEach(
                long partition, Label label, Predicate<Parcel> isNeeded, Consumer<Parcel> step) {
            List<Parcel> parcels = label.parcels().stream().filter(isNeeded).toList();
            parcels.forEach(step);
            return parcels.isEmpty() ? label : environment.records().label(account, partition);
        }

        private boolean isAbandoned(Parcel parcel) {
            return parcel.stage() == Stage.PLANNED
                    && !packer.isWriting(parcel.id())
                    && !parcel.since()
                            .plus(environment.times().abandon())
                            .isAfter(environment.now());
        }

        private boolean needsRewriting(Parcel parcel) {
            return parcel.stage().isInstalled()
                    && (parcel.copies() < environment.buckets().size() || parcel.isSparse());
        }

        private boolean hasSettled(Parcel parcel) {
            Duration wait = environment.times().settle();
            if (parcel.stage() == Stage.WRITTEN && !environment.hasPassed(wait, parcel.since())) {
                visit.waitsUntil(environment.endOf(wait, parcel.since()));
                return false;
            }
            return parcel.stage() == Stage.WRITTEN;
        }

        private boolean isListed(Parcel parcel) {
            for (Bucket bucket :
                    environment.buckets().subList(listed.size(), environment.buckets().size())) {
                Map<String, Long> sizes = new HashMap<>();
                bucket.list(ObjectName.prefix(account), it -> sizes.put(it.object(), it.octets()));
                listed.add(sizes);
            }
            Location last = parcel.last(account);
            return last.lastChunks().stream()
                    .map(last::extent)
                    .allMatch(end ->
                            listed.stream()
                                    .allMatch(
                                            it -> it.getOrDefault(end.object(), 0L) >= end.end()));
        }
    }
}
