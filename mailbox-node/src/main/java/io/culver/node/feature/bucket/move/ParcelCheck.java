package io.culver.node.feature.bucket.move;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.model.Sha256;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Location;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.node.feature.bucket.domain.Parcel;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKey;
import io.micrometer.core.instrument.Counter;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads parcels back from each bucket. Thread-safe. */
final class ParcelCheck {
    private static final Logger log = LoggerFactory.getLogger(ParcelCheck.class);

    /** Reads of an object before it counts as lost or damaged. */
    private static final int ATTEMPTS = 2;

    private final ObjectEnvironment environment;
    private final Pace pace;
    private final Counter lost;

    ParcelCheck(ObjectEnvironment environment, Pace pace) {
        this.environment = environment;
        this.pace = pace;
        lost = environment.meters().counter("culver_objects_lost_parcels_total");
    }

    /**
     * Installs a written parcel that has settled, if each bucket returns messages that match the
     * SHA-256 in their metas. If one does not, drops the parcel and fails with {@link
     * BucketException}.
     */
    void install(Visit visit, long partition, Parcel parcel) {
        AccountId account = visit.account();
        Optional<SealingKey> key = environment.keys().find(account);
        if (key.isEmpty() || parcel.copies() != environment.buckets().size()) {
            drop(account, partition, parcel);
            visit.waitsUntil(environment.now());
            return;
        }
        Map<EmailId, Content> contents =
                Content.all(environment.store().messages(), account, parcel.emails());
        Parcel living = parcel.without(it -> !contents.containsKey(it));
        for (Bucket bucket : environment.buckets()) {
            Optional<Duration> age =
                    IntStream.range(0, ATTEMPTS)
                            .mapToObj(_ ->
                                    new Reading(bucket, account, living, key.get()).age(contents))
                            .flatMap(Optional::stream)
                            .findFirst();
            if (age.isEmpty()) {
                drop(account, partition, parcel);
                visit.waitsUntil(environment.now());
                throw new BucketException(
                        bucket, BucketFault.FORGETS, "parcel " + parcel.id() + " is written again");
            }
            Duration left = environment.times().settle().minus(age.get());
            if (left.isPositive()) { // the write has arrived late
                visit.waitsUntil(environment.now().plus(left));
                return;
            }
        }
        markInstalled(account, partition, parcel, contents);
        visit.tally().add(Tally.Kind.INSTALLED, living.messages().size());
    }

    /** Leaves out the messages without a content, as they were not read back. */
    private void markInstalled(
            AccountId account, long partition, Parcel parcel, Map<EmailId, Content> contents) {
        UnaryOperator<Parcel> keepLiving =
                written -> written.without(email -> !contents.containsKey(email));
        UnaryOperator<Label> install =
                label ->
                        label.changing(parcel.id(), Parcel.Stage.WRITTEN, keepLiving)
                                .installing(parcel.id(), environment.now());
        environment.records().changeLabel(account, partition, install);
    }

    private void drop(AccountId account, long partition, Parcel parcel) {
        environment
                .records()
                .changeLabel(
                        account, partition, it -> it.dropping(parcel.id(), Parcel.Stage.WRITTEN));
    }

    /**
     * Whether each bucket still has the last chunk of each object of an installed parcel. If not,
     * reports that and has the parcel written again.
     */
    boolean isPresent(Visit visit, long partition, Parcel parcel) {
        AccountId account = visit.account();
        Optional<SealingKey> key = environment.keys().find(account);
        Location last = parcel.last(account);
        for (Bucket bucket : environment.buckets()) {
            if (key.isEmpty()
                    || !last.lastChunks().stream()
                            .allMatch(it -> has(bucket, key.get(), last, it))) {
                if (!environment.watch().isOwn(bucket)) {
                    throw new BucketException(bucket, BucketFault.EMPTY);
                }
                Label label =
                        environment
                                .records()
                                .changeLabel(account, partition, it -> it.doubting(parcel.id()));
                if (label.parcel(parcel.id()).isPresent()) {
                    lost.increment();
                    log.atError()
                            .addKeyValue("bucket", bucket.name())
                            .addKeyValue("object", last.extent(0).object())
                            .log(
                                    "Bucket has lost a parcel; it is written again if another copy exists");
                }
                visit.waitsUntil(environment.now());
                return false;
            }
        }
        return true;
    }

    private static boolean has(Bucket bucket, SealingKey key, Location location, int chunk) {
        Extent extent = location.extent(chunk);
        return IntStream.range(0, ATTEMPTS)
                .anyMatch(_ ->
                        bucket.get(extent.object(), extent.start(), extent.length())
                                .flatMap(it ->
                                        location.open(key, chunk, it.octets(), extent.start()))
                                .isPresent());
    }

    /** Reads the objects of a parcel from one bucket, one at a time. */
    private final class Reading {
        private final Bucket bucket;
        private final AccountId account;
        private final Parcel parcel;
        private final SealingKey key;

        private String object = "";
        private Octets octets = Octets.EMPTY;
        private Duration youngest = environment.times().settle();

        Reading(Bucket bucket, AccountId account, Parcel parcel, SealingKey key) {
            this.bucket = bucket;
            this.account = account;
            this.parcel = parcel;
            this.key = key;
        }

        /** The age of the youngest object by the bucket's clock; empty if a message is wrong. */
        Optional<Duration> age(Map<EmailId, Content> contents) {
            for (PackedMessage message : parcel.messages()) {
                var location = new Location(account, parcel, message);
                if (!isRight(location, Objects.requireNonNull(contents.get(message.email())))) {
                    return Optional.empty();
                }
            }
            return Optional.of(youngest);
        }

        private boolean isRight(Location location, Content content) {
            if (open(location, PackedMessage.META).isEmpty()) {
                return false;
            }
            MessageDigest digest = Sha256.create();
            for (int chunk = 0; chunk < location.message().chunks(); chunk++) {
                Optional<Octets> stored = open(location, chunk);
                Optional<byte[]> plain =
                        stored.isEmpty()
                                ? Optional.empty()
                                : ChunkSource.decode(content, chunk, stored.get());
                if (plain.isEmpty()) {
                    return false;
                }
                digest.update(plain.get());
                pace.chunk(stored.get().size());
            }
            return content.matches(digest);
        }

        private Optional<Octets> open(Location location, int chunk) {
            String wanted = location.extent(chunk).object();
            if (!wanted.equals(object)) {
                object = wanted;
                octets = Octets.EMPTY; // makes room
                bucket.get(wanted, 0, Math.toIntExact(end(wanted))).ifPresent(this::take);
            }
            return location.open(key, chunk, octets, 0);
        }

        private long end(String wanted) {
            Location last = parcel.last(account);
            return last.lastChunks().stream()
                    .map(last::extent)
                    .filter(it -> it.object().equals(wanted))
                    .mapToLong(Extent::end)
                    .max()
                    .orElseThrow();
        }

        private void take(Bucket.Download download) {
            if (download.expires()) {
                throw new BucketException(bucket, BucketFault.EXPIRY, object);
            }
            Duration age = Duration.between(download.modified(), download.time()).abs();
            youngest = age.compareTo(youngest) < 0 ? age : youngest;
            octets = download.octets();
        }
    }
}
