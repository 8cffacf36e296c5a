package io.culver.node.feature.backup;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Parcel.Stage;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;

/** Makes what a backup says about object storage fit the rest of it, which was copied earlier. */
public final class RestoredLabels {
    private final Store store;
    private final ParcelRecords records;
    private final Instant begun;
    private volatile Optional<Boolean> hasBucket = Optional.empty();

    public RestoredLabels(Store store, Instant begun) {
        this.store = store;
        this.records = new ParcelRecords(store.parcels(), new SecureRandom());
        this.begun = begun;
    }

    /** The other cluster may still run: this one changes no bucket before its operator says so. */
    public void markAsCopy() {
        if (records.installation().isEmpty()) {
            return;
        }
        Installation copy = records.changeInstallation(it -> it.asCopy(true));
        if (copy.hasDeletedRows()) {
            store.parcels().needsBucket().set(true);
        }
        if (copy.hasSlimMetas()) {
            store.messages().slimMetas().ifPresent(it -> it.mark().set(true));
        }
    }

    /**
     * Drops messages that the log does not know, but none of a new life. Has rows deleted again
     * that the snapshots may still have.
     */
    public void repair(AccountId account, EmailId nextEmail) {
        if (hasBucket.isEmpty()) {
            hasBucket = Optional.of(records.installation().isPresent());
        }
        if (hasBucket.orElseThrow()) {
            records.forEachLabel(
                    account,
                    0,
                    (partition, label) -> {
                        if (!repaired(label.get(), nextEmail).equals(label.get())) {
                            records.changeLabel(account, partition, it -> repaired(it, nextEmail));
                        }
                    });
        }
    }

    private Label repaired(Label label, EmailId nextEmail) {
        Instant recent = begun.minus(ObjectLimits.CLOCK_DIFFERENCE);
        return label.without(it ->
                        it.value() >= nextEmail.value()
                                && it.value() < nextEmail.value() + LifeLimits.NUMBERS)
                .map(it ->
                        it.stage().isAlone() && it.since().isAfter(recent)
                                ? it.at(Stage.DELETING, it.since())
                                : it)
                .withDeletingUntil(Instant.EPOCH);
    }
}
