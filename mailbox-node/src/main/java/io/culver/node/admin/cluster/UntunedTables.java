package io.culver.node.admin.cluster;

import io.culver.mailbox.round.Round;
import io.culver.storage.Compaction;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the tables whose compaction keeps moved and deleted mail on the disks. Thread-safe. */
public final class UntunedTables {
    private static final Duration PERIOD = Duration.ofMinutes(10);
    private static final Logger log = LoggerFactory.getLogger(UntunedTables.class);

    private final Compaction compaction;
    private final AtomicInteger count = new AtomicInteger();

    UntunedTables(Compaction compaction, MeterRegistry meters) {
        this.compaction = compaction;
        Gauge.builder("culver_cassandra_untuned_tables", count::get).register(meters);
    }

    Round round() {
        return Round.every(PERIOD, "compaction", _ -> check());
    }

    private void check() {
        List<String> tables = compaction.findUntuned();
        if (count.getAndSet(tables.size()) < tables.size()) {
            log.atInfo()
                    .addKeyValue("tables", String.join(" ", tables))
                    .log(
                            "Deleted mail stays on Cassandra's disks; 'culver cluster tune' changes that");
        }
    }

    TuneTables.Tuned tune(List<String> chosen) {
        List<String> changed = compaction.findUntuned().stream().filter(chosen::contains).toList();
        changed.forEach(compaction::tune);
        List<String> left =
                compaction.findUntuned().stream().filter(it -> !changed.contains(it)).toList();
        count.set(left.size());
        return new TuneTables.Tuned(changed, left);
    }
}
