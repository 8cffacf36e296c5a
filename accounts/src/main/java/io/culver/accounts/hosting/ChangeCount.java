package io.culver.accounts.hosting;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A row that is counted up after each change of what nodes cache. They read it regularly. */
record ChangeCount(Registry registry, String name) {
    private static final String SECTION = AccountSections.CHANGES.at().text();

    /** 0 before the first change. */
    long read() {
        return count(registry.find(SECTION, name));
    }

    void raise() {
        Optional<Registry.Row> row = registry.find(SECTION, name);
        Octets next = Octets.wrap(ByteBuffer.allocate(Long.BYTES).putLong(count(row) + 1).array());
        // If this fails, another node has counted up since the change, which serves as well.
        Registry.put(registry, row, new Registry.Row(SECTION, name, next));
    }

    private static long count(Optional<Registry.Row> row) {
        return row.map(it -> it.value().asReadOnlyBuffer().getLong()).orElse(0L);
    }
}
