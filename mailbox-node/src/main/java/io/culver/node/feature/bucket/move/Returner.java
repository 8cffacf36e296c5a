package io.culver.node.feature.bucket.move;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Parcel;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Brings the octets and metas of parcels back into the store's rows, and drops the parcels.
 * Thread-safe.
 */
public final class Returner {
    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final MessageStore metas;
    private final BlobStore source;
    private final BlobStore rows;
    private final Pace pace;

    /**
     * Returns nothing yet.
     *
     * @param readers reads from rows and from parcels
     */
    public Returner(ObjectEnvironment environment, MoverPorts ports, Store readers) {
        this.environment = environment;
        this.ports = ports;
        metas = readers.messages();
        source = readers.blobs().uncached();
        rows = environment.store().blobs().uncached();
        pace = new Pace(environment.config().rate(), environment.clock(), environment.pause());
    }

    /** Stops moving on all nodes, and returns the number of this return. */
    public int begin() {
        return environment
                .records()
                .changeInstallation(it -> it.withDirection(Installation.Direction.RETURNING))
                .returns();
    }

    /**
     * Lets earlier versions open the store again. To be called after a pass over all accounts in
     * which nothing was left. Fails with {@code UNAVAILABLE} if moving was resumed meanwhile.
     */
    public void end(int number) {
        Installation ended =
                environment.records().changeInstallation(stored -> endIfCurrent(stored, number));
        if (ended.direction() != Installation.Direction.RETURNED) {
            throw new MailException(
                    MailError.UNAVAILABLE, "Another command has changed the direction meanwhile");
        }
        metas.slimMetas().ifPresent(it -> it.mark().set(false));
        environment.store().parcels().needsBucket().set(false);
    }

    private static Installation endIfCurrent(Installation stored, int number) {
        boolean isCurrent =
                stored.returns() == number
                        && stored.direction() == Installation.Direction.RETURNING;
        return isCurrent ? stored.withDirection(Installation.Direction.RETURNED) : stored;
    }

    /** Returns the mail of an account. The tally gets what is left. */
    public void visit(AccountId account, Tally tally) {
        environment
                .records()
                .forEachLabel(
                        account,
                        0,
                        (partition, listed) ->
                                visitPartition(account, partition, listed.get(), tally));
    }

    private void visitPartition(AccountId account, long partition, Label listed, Tally tally) {
        Label label = listed;
        if (label.parcels().stream().anyMatch(parcel -> parcel.stage().isAlone())) {
            label =
                    environment
                            .records()
                            .changeLabel(
                                    account, partition, stored -> stored.map(this::backToDeleting));
        }
        if (label.deletingUntil().isAfter(environment.now())) {
            tally.waitsUntil(label.deletingUntil());
            return;
        }
        long skippedBefore = tally.count(Tally.Kind.SKIPPED);
        for (Parcel parcel : label.parcels()) {
            bringBack(account, partition, label, parcel, tally);
        }
        boolean hasSkipped = tally.count(Tally.Kind.SKIPPED) != skippedBefore;
        if (!hasSkipped && !environment.records().label(account, partition).parcels().isEmpty()) {
            tally.waitsUntil(environment.now());
        }
    }

    /** If this return is given up, the rows that it has written are deleted again. */
    private Parcel backToDeleting(Parcel parcel) {
        return parcel.stage().isAlone()
                ? parcel.at(Parcel.Stage.DELETING, environment.now())
                : parcel;
    }

    private void bringBack(
            AccountId account, long partition, Label label, Parcel parcel, Tally tally) {
        List<EmailId> wanted = parcel.stage().mayLackRows() ? parcel.emails() : List.of();
        List<Content> contents =
                List.copyOf(Content.all(environment.store().messages(), account, wanted).values());
        Set<EmailId> damaged = write(account, contents);
        rows.deleteBesideMetas(
                account,
                contents.stream().map(Content::email).filter(it -> !damaged.contains(it)).toList());
        damaged.addAll(withDamagedMeta(account, wanted, contents));
        metas.slimMetas().ifPresent(it -> damaged.addAll(makeWhole(it, account, parcel)));
        Set<EmailId> left = notInRows(account, contents);
        left.addAll(damaged);
        deleteExpired(account, contents);
        UnaryOperator<Label> dropReturned =
                stored ->
                        isUnchanged(stored, label, parcel)
                                ? keepOnly(left, parcel, stored)
                                : stored;
        Label after = environment.records().changeLabel(account, partition, dropReturned);
        damaged.retainAll(after.emails(_ -> true));
        damaged.forEach(it -> ports.damaged(account, it));
        tally.add(Tally.Kind.SKIPPED, damaged.size());
        tally.add(
                Tally.Kind.RETURNED,
                contents.stream().filter(it -> !left.contains(it.email())).count());
    }

    /**
     * After a new lease or a new stage, a node may have deleted the rows that were just written.
     */
    private static boolean isUnchanged(Label stored, Label before, Parcel parcel) {
        Optional<Instant> since = stored.parcel(parcel.id()).map(Parcel::since);
        return stored.deletingUntil().equals(before.deletingUntil())
                && since.equals(Optional.of(parcel.since()));
    }

    private static Label keepOnly(Set<EmailId> left, Parcel parcel, Label stored) {
        return stored.changing(
                parcel.id(), parcel.stage(), same -> same.without(email -> !left.contains(email)));
    }

    /**
     * Returns the messages whose metas stay slim. Takes parcels of any stage, as a backup may have
     * a slim row that is younger than its label.
     */
    private Set<EmailId> makeWhole(SlimMetas slim, AccountId account, Parcel parcel) {
        Set<EmailId> lost = new HashSet<>();
        for (List<EmailId> some :
                parcel.emails().stream()
                        .gather(Gatherers.windowFixed(MailboxLimits.BEGINNINGS))
                        .toList()) {
            Map<EmailId, Octets> whole = new HashMap<>();
            Content.forEach(
                    metas,
                    account,
                    some,
                    it -> {
                        if (it.isSlim()) {
                            lost.add(it.email());
                        } else {
                            whole.put(it.email(), it.sealedMeta());
                        }
                        return true;
                    });
            slim.makeWhole(account, whole);
        }
        return lost;
    }

    private List<EmailId> withDamagedMeta(
            AccountId account, List<EmailId> wanted, List<Content> intact) {
        Set<EmailId> known = intact.stream().map(Content::email).collect(Collectors.toSet());
        return wanted.stream()
                .filter(it -> !known.contains(it))
                .filter(it -> Content.exists(environment.store().messages(), account, it))
                .toList();
    }

    /** A deletion by a node with a fast clock hides rows that are written after it. */
    private Set<EmailId> notInRows(AccountId account, List<Content> contents) {
        var written = new ChunkSource(rows, account, contents);
        return contents.stream()
                .filter(content ->
                        !IntStream.range(0, content.blob().chunks())
                                .allMatch(it -> written.chunk(content, it).isPresent()))
                .map(Content::email)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the messages that cannot be read. */
    private Set<EmailId> write(AccountId account, List<Content> contents) {
        Set<EmailId> unreadable = new HashSet<>();
        var chunks = new ChunkSource(source, account, contents);
        var writes = new PendingWrites(environment.threads());
        try {
            contents.stream()
                    .filter(it -> !write(account, it, chunks, writes))
                    .forEach(it -> unreadable.add(it.email()));
        } finally {
            writes.await();
        }
        writes.throwFailure();
        return unreadable;
    }

    /** Never beside the meta, which may have expired meanwhile. */
    private boolean write(
            AccountId account, Content content, ChunkSource chunks, PendingWrites writes) {
        for (int index = 0; index < content.blob().chunks(); index++) {
            Optional<Octets> chunk = chunks.chunk(content, index);
            if (chunk.isEmpty()) {
                return false;
            }
            int number = index;
            writes.begin(() -> rows.put(account, content.blob().id(), number, chunk.get()));
            pace.chunk(chunk.get().size());
        }
        return true;
    }

    /** A content that has expired meanwhile has got rows again. */
    private void deleteExpired(AccountId account, List<Content> contents) {
        Set<EmailId> living =
                Content.all(
                                environment.store().messages(),
                                account,
                                contents.stream().map(Content::email).toList())
                        .keySet();
        Map<EmailId, Blob> expired =
                contents.stream()
                        .filter(it -> !living.contains(it.email()))
                        .collect(Collectors.toMap(Content::email, Content::blob));
        if (!expired.isEmpty()) {
            rows.deleteOctets(account, expired);
        }
    }
}
