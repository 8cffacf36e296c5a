package io.culver.node.feature.hold.store;

import io.culver.accounts.store.Registry;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.Table;
import io.culver.storage.catalogue.SectionName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The record of one matter. No action is dropped while the matter exists. Rows are numbered
 * downwards, so that one read finds the latest.
 */
public final class MatterActions {
    private static final long TOP = 9_999_999_999L;

    /** Of an append that others keep overtaking. */
    private static final int ATTEMPTS = 100;

    private final Registry registry;
    private final SectionName section;
    private final Table<MatterAction> rows;

    MatterActions(Registry registry, Matter matter) {
        this.registry = registry;
        section = HoldSections.ACTIONS.at(matter.id());
        rows = new Table<>(registry, section, MatterAction.class);
    }

    public void add(MatterAction action) {
        var _ = addNumbered(_ -> action);
    }

    /** Appends those actions of another store that this record lacks. */
    public void addMissing(List<MatterAction> others) {
        List<MatterAction> known = all();
        others.stream()
                .filter(other -> known.stream().noneMatch(it -> isSame(it, other)))
                .forEach(this::add);
    }

    /** Without what the end of a hold removes from an action. */
    private static boolean isSame(MatterAction one, MatterAction other) {
        return one.time().equals(other.time())
                && one.kind() == other.kind()
                && one.by().equals(other.by())
                && one.request().equals(other.request());
    }

    /** Appends an action that contains its own number, and returns that. */
    public long addNumbered(LongFunction<MatterAction> action) {
        for (int i = 0; i < ATTEMPTS; i++) {
            List<Registry.Row> latest = registry.list(section.text(), "", 1);
            long key = (latest.isEmpty() ? TOP : Long.parseLong(latest.getFirst().name())) - 1;
            if (rows.add(Long.toString(key), action.apply(TOP - key))) {
                return TOP - key;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
    }

    /** Oldest first. */
    public List<MatterAction> all() {
        return rows.stream().map(Map.Entry::getValue).toList().reversed();
    }

    /** Oldest first. */
    public List<MatterAction> latest(int count) {
        return rows.list("", count).stream().map(Map.Entry::getValue).toList().reversed();
    }

    /**
     * Removes the accounts with these ids, all arguments, and all exported files. Can be repeated.
     */
    public void forget(Set<String> accounts, Consumer<StoredFile> delete) {
        for (Map.Entry<String, MatterAction> row : rows.all()) {
            row.getValue().file().ifPresent(delete);
            rows.update(row.getKey(), stored -> stored.map(it -> it.without(accounts)));
        }
    }
}
