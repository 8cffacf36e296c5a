package io.culver.node.feature.bucket.move;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.SlimMetas;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.node.feature.bucket.domain.Parcel.Stage;
import io.culver.storage.NeedsBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Deletes the rows with the octets of installed parcels, and slims their metas. Thread-safe.
 *
 * <p>The label records a lease first. A return waits for its end, so no deletion follows the rows
 * that it writes.
 */
final class RowDeletion {
    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final ParcelCheck check;
    private final Pace pace;

    RowDeletion(ObjectEnvironment environment, MoverPorts ports, ParcelCheck check, Pace pace) {
        this.pace = pace;
        this.environment = environment;
        this.ports = ports;
        this.check = check;
    }

    /** Deletes the rows of a parcel if that is allowed and due. */
    void run(Visit visit, long partition, Parcel parcel) {
        if (environment.config().keepsRows().isPresent()
                || parcel.stage() == Stage.SLIM
                || parcel.copies() < environment.buckets().size()) {
            return;
        }
        Duration wait = environment.times().deleteAfter();
        if (parcel.stage() == Stage.INSTALLED && !environment.hasPassed(wait, parcel.since())) {
            visit.waitsUntil(environment.endOf(wait, parcel.since()));
            return;
        }
        Optional<SlimMetas> slimming = environment.store().messages().slimMetas();
        if (parcel.stage() == Stage.ALONE && slimming.isEmpty()) {
            return;
        }
        environment.watch().requireReadable();
        AccountId account = visit.account();
        visit.beforeDeleting(() -> {
            ports.requireReadersEverywhere();
            ports.awaitIndex(account);
        });
        Map<EmailId, Content> contents =
                Content.all(environment.store().messages(), account, parcel.emails());
        if (parcel.stage() == Stage.ALONE) {
            // No writing of parcels sets the pace for mail that has moved long ago.
            parcel.messages().forEach(it -> pace.chunk(it.metaLength()));
        }
        if (check.isPresent(visit, partition, parcel) && isAllowed(slimming)) {
            delete(visit, partition, parcel, contents, slimming);
        }
    }

    /**
     * Asked after the parcel was seen in its label: so a return that has begun since will find it.
     */
    private boolean isAllowed(Optional<SlimMetas> slimming) {
        Installation now =
                environment
                        .records()
                        .changeInstallation(it ->
                                it.direction() == Installation.Direction.TO_BUCKETS
                                        ? it.withDeletedRows(slimming.isPresent())
                                        : it);
        if (now.direction() != Installation.Direction.TO_BUCKETS) {
            return false;
        }
        set(environment.store().parcels().needsBucket());
        slimming.ifPresent(it -> set(it.mark()));
        return true;
    }

    private static void set(NeedsBucket mark) {
        if (!mark.isSet()) {
            mark.set(true);
        }
    }

    private void delete(
            Visit visit,
            long partition,
            Parcel parcel,
            Map<EmailId, Content> contents,
            Optional<SlimMetas> slimming) {
        AccountId account = visit.account();
        Instant now = environment.now();
        Instant until = now.plus(environment.times().lease());
        Optional<Label> label = takeLease(account, partition, parcel, contents, now);
        if (label.isEmpty()) {
            // Whoever has the lease usually gives it back long before its end.
            visit.waitsUntil(now.plus(Mover.POLL));
            return;
        }
        List<Content> named =
                label.get().parcel(parcel.id()).stream()
                        .flatMap(it -> matching(it, contents).emails().stream())
                        .flatMap(it -> Stream.ofNullable(contents.get(it)))
                        .toList();
        for (List<Content> some :
                named.stream().gather(Gatherers.windowFixed(MailboxLimits.BEGINNINGS)).toList()) {
            if (isLate(now)) {
                visit.waitsUntil(until);
                return;
            }
            Map<EmailId, Blob> blobs =
                    some.stream().collect(Collectors.toMap(Content::email, Content::blob));
            if (parcel.stage() != Stage.ALONE) {
                environment.store().blobs().deleteOctets(account, blobs);
            }
            if (slimming.isPresent()) {
                if (isLate(now)) {
                    visit.waitsUntil(until);
                    return;
                }
                slimming.get().slim(account, blobs.keySet());
            }
        }
        Stage reached = slimming.isPresent() ? Stage.SLIM : Stage.ALONE;
        environment
                .records()
                .changeLabel(
                        account, partition, stored -> endLease(stored, parcel, until, reached));
        visit.tally().add(Tally.Kind.FREED, named.size());
    }

    private boolean isLate(Instant leased) {
        // The lease may also have run out if the clock was set back.
        return Duration.between(leased, environment.now())
                        .abs()
                        .compareTo(environment.times().lease().dividedBy(2))
                > 0;
    }

    /** Records that all rows are deleted, unless the label no longer has this lease. */
    private Label endLease(Label label, Parcel parcel, Instant until, Stage reached) {
        if (!label.deletingUntil().equals(until)) {
            return label;
        }
        Stage leased = parcel.stage() == Stage.ALONE ? Stage.ALONE : Stage.DELETING;
        return label.changing(parcel.id(), leased, same -> same.at(reached, environment.now()))
                .withDeletingUntil(Instant.EPOCH);
    }

    /** Returns the label; empty if another node has the lease, or the parcel has changed. */
    private Optional<Label> takeLease(
            AccountId account,
            long partition,
            Parcel parcel,
            Map<EmailId, Content> contents,
            Instant now) {
        // The change is repeated if another one came first, so its last attempt decides.
        var isTaken = new AtomicBoolean();
        UnaryOperator<Label> take =
                stored -> {
                    isTaken.set(canLease(stored, parcel, now));
                    return isTaken.get() ? beginLease(stored, parcel, contents, now) : stored;
                };
        Label label = environment.records().changeLabel(account, partition, take);
        return isTaken.get() ? Optional.of(label) : Optional.empty();
    }

    private static boolean canLease(Label label, Parcel parcel, Instant now) {
        if (label.deletingUntil().isAfter(now)) {
            return false;
        }
        // A parcel has no copies once a bucket has lost or damaged it.
        return label.parcel(parcel.id())
                .filter(same -> same.stage() == parcel.stage() && same.copies() > 0)
                .isPresent();
    }

    private Label beginLease(
            Label label, Parcel parcel, Map<EmailId, Content> contents, Instant now) {
        UnaryOperator<Parcel> markDeleting =
                same -> matching(same, contents).at(Stage.DELETING, now);
        return label.changing(parcel.id(), Stage.INSTALLED, markDeleting)
                .withDeletingUntil(now.plus(environment.times().lease()));
    }

    /**
     * Nodes without a bucket delete contents and leave their keys; a restored account may then give
     * the ids to others.
     */
    private static Parcel matching(Parcel parcel, Map<EmailId, Content> contents) {
        Set<EmailId> matching =
                parcel.messages().stream()
                        .filter(it ->
                                Stream.ofNullable(contents.get(it.email()))
                                        .anyMatch(content -> content.digest() == it.digest()))
                        .map(PackedMessage::email)
                        .collect(Collectors.toSet());
        return parcel.without(it -> !matching.contains(it));
    }
}
