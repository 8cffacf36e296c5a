package io.culver.node.feature.bucket.move;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Parcel;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Counts where the mail of some accounts is. Not thread-safe. */
public final class LocationCounts {
    private final ParcelRecords records;
    private final Map<Place, Amount> places = new EnumMap<>(Place.class);
    private long objects;
    private long octets;
    private long doubted;
    private long slim;
    private long accounts;

    /** Where the octets of a message in a mailbox are. */
    public enum Place {
        STORE,
        /** In the store, and in a parcel that has not been read back. */
        UNCHECKED,
        BOTH,
        BUCKET
    }

    /** Messages, and their size before compression. Copies count once. */
    public record Amount(long messages, long octets) {}

    public LocationCounts(ParcelRecords records) {
        this.records = records;
    }

    public void add(AccountId account, ContentAges contentAges) {
        NavigableSet<Long> unlabelled = new TreeSet<>(contentAges.partitions());
        records.forEachLabel(
                account,
                0,
                (partition, label) -> {
                    unlabelled.remove(partition);
                    add(account, contentAges, partition, label.get());
                });
        unlabelled.forEach(it -> add(account, contentAges, it, Label.EMPTY));
        accounts++;
    }

    private void add(AccountId account, ContentAges contentAges, long partition, Label label) {
        Map<EmailId, Place> named = new HashMap<>();
        for (Parcel parcel : label.parcels()) {
            Place place =
                    switch (parcel.stage()) {
                        case PLANNED -> Place.STORE;
                        case WRITTEN -> Place.UNCHECKED;
                        case INSTALLED -> Place.BOTH;
                        // After an interrupted deletion or return, any row may be missing.
                        case DELETING, ALONE, SLIM -> Place.BUCKET;
                    };
            parcel.emails()
                    .forEach(it ->
                            named.merge(
                                    it,
                                    place,
                                    (one, other) -> Collections.max(List.of(one, other))));
            if (parcel.stage() == Parcel.Stage.SLIM) {
                slim += parcel.emails().stream().filter(contentAges::contains).count();
            }
            objects += parcel.last(account).lastChunks().size();
            octets += parcel.octets();
            doubted += parcel.stage().isInstalled() && parcel.copies() == 0 ? 1 : 0;
        }
        ContentAges.ids(partition)
                .filter(contentAges::contains)
                .forEach(it -> {
                    Place place = named.getOrDefault(it, Place.STORE);
                    places.put(
                            place,
                            new Amount(
                                    in(place).messages + 1,
                                    in(place).octets + contentAges.octets(it)));
                });
    }

    public Amount in(Place place) {
        return places.getOrDefault(place, new Amount(0, 0));
    }

    /** The messages in mailboxes whose metas are slim. */
    public long slim() {
        return slim;
    }

    /** The objects of the parcels that labels name. */
    public long objects() {
        return objects;
    }

    /** Their size in one bucket. */
    public long octets() {
        return octets;
    }

    /** Parcels that a bucket has lost or damaged, and that are not written again yet. */
    public long doubted() {
        return doubted;
    }

    public long accounts() {
        return accounts;
    }
}
