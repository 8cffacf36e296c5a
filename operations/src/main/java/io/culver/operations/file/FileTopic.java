package io.culver.operations.file;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Services;
import io.culver.operations.api.Topic;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Files that operations read and write. */
public final class FileTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(DeleteFile.class), new OperationType(DeleteOwnFiles.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("file", "Deletes the files of HTTP clients.");
    }

    @Override
    public void addTo(Parts parts) {
        parts.add(
                new ChunkedFiles(
                        parts.get(Registry.class),
                        parts.get(Store.class).blobs().uncached(),
                        parts.get(Clock.class),
                        parts.get(RandomGenerator.class)));
    }

    @Override
    public void start(Services on) {
        on.get(ChunkedFiles.class).sweepHourly();
    }
}
