package io.culver.node.admin.cluster;

import io.culver.file.FailedWrites;
import io.culver.node.admin.cluster.Symptom.Kind;
import io.culver.storage.WriteCondition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the files that this process cannot write. Writes nothing itself.
 *
 * @param meters where each role of the process reports its {@link FailedWrites}
 */
record DiskSymptoms(Supplier<WriteCondition> store, MeterRegistry meters) {
    private static final String STORE = "store";

    /** Registers the store's metrics. */
    static DiskSymptoms of(Supplier<WriteCondition> store, MeterRegistry meters) {
        Gauge.builder(FailedWrites.METRIC, () -> store.get().hasFailed() ? 1 : 0)
                .tag(FailedWrites.PART, STORE)
                .register(meters);
        Gauge.builder("culver_store_accepts_mail", () -> store.get().acceptsMail() ? 1 : 0)
                .register(meters);
        return new DiskSymptoms(store, meters);
    }

    List<Symptom> find() {
        List<Symptom> found = new ArrayList<>();
        WriteCondition writes = store.get();
        if (!writes.acceptsMail()) {
            Kind kind = writes.stoppedBy().isPresent() ? Kind.READ_ONLY : Kind.FULL;
            found.add(new Symptom(kind, STORE, "", 0, writes.stoppedBy(), false));
        }
        meters.find(FailedWrites.METRIC).gauges().stream()
                .filter(it -> it.value() > 0)
                .flatMap(it -> Optional.ofNullable(it.getId().getTag(FailedWrites.PART)).stream())
                .filter(it -> writes.acceptsMail() || !it.equals(STORE))
                .sorted()
                .forEach(it -> found.add(Symptom.of(Kind.FAILED_WRITE, it, "")));
        return found;
    }
}
