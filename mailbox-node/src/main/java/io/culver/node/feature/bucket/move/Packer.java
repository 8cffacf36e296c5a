package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Parcel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Plans parcels, and writes them to all buckets. Thread-safe. */
final class Packer {
    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final MessageStore metas;
    private final BlobStore source;
    private final Pace pace;
    private final Set<UUID> writing = ConcurrentHashMap.newKeySet();

    /**
     * @param source reads from rows and from parcels
     */
    Packer(ObjectEnvironment environment, MoverPorts ports, Store source, Pace pace) {
        this.environment = environment;
        this.ports = ports;
        this.metas = source.messages();
        this.source = source.blobs().uncached();
        this.pace = pace;
    }

    /** Whether this node is writing a parcel. */
    boolean isWriting(UUID parcel) {
        return writing.contains(parcel);
    }

    /**
     * Writes as many parcels as these messages of one partition need.
     *
     * @param emails ascending; ids without a content are ignored
     * @param replaced the parcel that has them, if any
     */
    void pack(Visit visit, List<EmailId> emails, Optional<UUID> replaced) {
        Deque<EmailId> rest = new ArrayDeque<>(emails);
        while (!rest.isEmpty()) {
            pace.withParcel(() -> {
                List<Content> contents = takeParcel(visit, rest);
                if (!contents.isEmpty()) {
                    planAndWrite(visit, contents, replaced);
                }
            });
        }
    }

    /**
     * Writes a parcel again. A node without a bucket may have deleted contents of it, whose keys
     * would keep it for ever.
     */
    void rewrite(Visit visit, long partition, Parcel parcel) {
        Set<EmailId> deleted =
                parcel.emails().stream()
                        .filter(it ->
                                !visit.contentAges().contains(it)
                                        && !Content.exists(
                                                environment.store().messages(),
                                                visit.account(),
                                                it))
                        .collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            environment
                    .records()
                    .changeLabel(visit.account(), partition, it -> it.without(deleted::contains));
        }
        pack(visit, parcel.emails(), Optional.of(parcel.id()));
    }

    /** Messages whose header is too large for the meta stay: lists of messages need it. */
    private List<Content> takeParcel(Visit visit, Deque<EmailId> rest) {
        List<Content> taken = new ArrayList<>();
        List<EmailId> emails = List.copyOf(rest);
        var octets = new AtomicLong();
        rest.clear();
        Content.forEach(
                metas,
                visit.account(),
                emails,
                next -> {
                    if (!next.hasHeader() && !next.isSlim()) {
                        return true;
                    }
                    if (octets.addAndGet(next.octets()) > ObjectLimits.PARCEL_OCTETS
                            && !taken.isEmpty()) {
                        rest.addAll(emails.subList(emails.indexOf(next.email()), emails.size()));
                        return false;
                    }
                    return taken.add(next);
                });
        return taken;
    }

    private void planAndWrite(Visit visit, List<Content> contents, Optional<UUID> replaced) {
        var id = new UUID(environment.random().nextLong(), environment.random().nextLong());
        long partition = Label.partition(contents.getFirst().email());
        Parcel plan =
                Parcel.planned(
                        id, environment.now(), contents.stream().map(Content::email).toList());
        int chunks =
                replaced.isPresent()
                        ? 0
                        : contents.stream().mapToInt(it -> it.blob().chunks()).sum();
        Predicate<Label> hasRoom =
                it -> chunks == 0 || it.chunks() + chunks <= ObjectLimits.LABEL_CHUNKS;
        writing.add(id);
        try {
            Label label =
                    environment
                            .records()
                            .changeLabel(
                                    visit.account(),
                                    partition,
                                    it -> hasRoom.test(it) ? it.planning(plan, replaced) : it);
            Set<EmailId> planned = label.emails(it -> it.id().equals(id));
            if (!planned.isEmpty()) {
                write(
                        visit,
                        id,
                        partition,
                        contents.stream().filter(it -> planned.contains(it.email())).toList());
            } else if (!hasRoom.test(label)) {
                visit.tally().add(Tally.Kind.SKIPPED, contents.size());
            }
        } catch (RuntimeException failure) {
            withdraw(visit.account(), partition, id, failure);
            throw failure;
        } finally {
            writing.remove(id);
        }
    }

    private void write(Visit visit, UUID id, long partition, List<Content> contents) {
        AccountId account = visit.account();
        var writer = new ParcelWriter(environment, pace, account, id);
        var chunks = new ChunkSource(source, account, contents);
        for (Content content : contents) {
            // One that is in no mailbox may be an upload that has not ended.
            if (!writer.add(content, chunks) && visit.contentAges().contains(content.email())) {
                ports.damaged(account, content.email());
                visit.tally().add(Tally.Kind.SKIPPED, 1);
            }
        }
        Parcel written = writer.finish();
        environment.records().changeLabel(account, partition, it -> it.written(written));
        visit.tally().add(Tally.Kind.WRITTEN, written.messages().size());
        if (!written.messages().isEmpty()) {
            environment.watch().succeeded();
        }
    }

    /** Spares other nodes the wait for an abandoned plan. */
    private void withdraw(AccountId account, long partition, UUID id, RuntimeException cause) {
        boolean isInterrupted = Thread.interrupted();
        try {
            environment
                    .records()
                    .changeLabel(account, partition, it -> it.dropping(id, Parcel.Stage.PLANNED));
        } catch (MailException e) {
            cause.addSuppressed(e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
