package io.culver.node.api;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Records as JSON in a section of the {@link Registry}. Their fields are a stored format. */
public final class Table<T extends Record> {
    /** Of a change that others keep overtaking. */
    private static final int ATTEMPTS = 100;

    private static final int PAGE = 500;

    private final Registry registry;
    private final String section;
    private final Class<T> type;
    private final StoredSecrets secrets;
    private final Predicate<T> hasSecret;

    /**
     * @param type a public record whose fields have the types that results can have
     */
    public Table(Registry registry, String section, Class<T> type) {
        this(registry, section, type, StoredSecrets.NONE, _ -> false);
    }

    /** A table whose rows are sealed if they have a secret. */
    public Table(
            Registry registry,
            String section,
            Class<T> type,
            StoredSecrets secrets,
            Predicate<T> hasSecret) {
        this.secrets = secrets;
        this.hasSecret = hasSecret;
        this.registry = registry;
        this.section = section;
        this.type = type;
    }

    public Optional<T> find(String name) {
        return registry.find(section, name).map(this::read);
    }

    /** As {@link Registry#list}. */
    public List<Map.Entry<String, T>> list(String after, int limit) {
        return registry.list(section, after, limit).stream()
                .map(it -> Map.entry(it.name(), read(it)))
                .toList();
    }

    /** All rows, of a section that is bounded. */
    public List<Map.Entry<String, T>> all() {
        List<Map.Entry<String, T>> all = new ArrayList<>();
        List<Map.Entry<String, T>> page;
        do {
            page = list(all.isEmpty() ? "" : all.getLast().getKey(), PAGE);
            all.addAll(page);
        } while (page.size() == PAGE);
        return all;
    }

    /** Returns false, and changes nothing, if a row has this name. */
    public boolean add(String name, T value) {
        return registry.add(new Registry.Row(section, name, write(name, value)));
    }

    /** Succeeds if there is no such row. */
    public void delete(String name) {
        var _ = update(name, _ -> Optional.empty());
    }

    /**
     * Adds, replaces or deletes a row atomically, and returns what it is afterwards.
     *
     * @param change is called again if another change came first; may throw to change nothing
     */
    public Optional<T> update(String name, UnaryOperator<Optional<T>> change) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Registry.Row> row = registry.find(section, name);
            Optional<T> before = row.map(this::read);
            Optional<T> after = change.apply(before);
            if (after.equals(before) || store(name, row, after)) {
                return after;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
    }

    private boolean store(String name, Optional<Registry.Row> row, Optional<T> next) {
        if (row.isEmpty()) {
            return add(name, next.orElseThrow());
        }
        return next.isEmpty()
                ? registry.delete(row.get())
                : registry.replace(row.get(), write(name, next.get()));
    }

    private T read(Registry.Row row) {
        return RecordJson.readResult(
                type, new String(secrets.open(row).toArray(), StandardCharsets.UTF_8));
    }

    private Octets write(String name, T value) {
        Octets json = Octets.wrap(RecordJson.write(value).getBytes(StandardCharsets.UTF_8));
        return hasSecret.test(value) ? secrets.seal(section, name, json) : json;
    }
}
