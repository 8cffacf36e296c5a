package io.culver.node.admin.encryption;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.AccountRows;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Visits all accounts or all data keys in batches, on this node. Each step can be repeated, so an
 * interrupted walk simply begins again.
 */
record Walks(AccountDirectory directory, KeyRows rows) {
    private static final int AT_ONCE = 16;

    /** With ten million accounts, a batch has about 80,000. */
    private static final int SLICES_IN_BATCH = 8;

    private static final int SECTIONS_IN_BATCH = 32;

    /** Includes deleted accounts, as their mail is still stored. */
    <R> void accounts(Function<DirectoryEntry, R> step, Consumer<List<R>> batches) {
        for (int index = 0; index < DirectorySlice.COUNT; index += SLICES_IN_BATCH) {
            var first = new DirectorySlice(index);
            var last = new DirectorySlice(index + SLICES_IN_BATCH - 1);
            List<DirectoryEntry> entries = new ArrayList<>();
            directory.forEach(first, last, entries::add);
            directory.forEachDeletion(first, last, it -> entries.add(it.entry()));
            batches.accept(map(entries, step));
        }
    }

    /** Converts the rows of all accounts, and of the registry. */
    void convert(AccountRows.Conversion conversion, Runnable afterBatch) {
        accounts(
                it -> {
                    conversion.ofAccount(it.account());
                    return true;
                },
                _ -> afterBatch.run());
        for (int index = 0; index < DirectorySlice.COUNT; index += SLICES_IN_BATCH) {
            var last = new DirectorySlice(index + SLICES_IN_BATCH - 1);
            List<Runnable> steps = conversion.ofRegistry(new DirectorySlice(index), last);
            Step.pause(() -> Parallel.forEach(AT_ONCE, steps, Runnable::run));
            afterBatch.run();
        }
        conversion.end();
    }

    /** The deleted accounts whose data are not removed yet. */
    Set<AccountId> deleted() {
        Set<AccountId> deleted = new HashSet<>();
        directory.forEachDeletion(it -> deleted.add(it.entry().account()));
        return deleted;
    }

    /** The step's second argument fails with {@code CORRUPTION} if the row is damaged. */
    <R> void keys(BiFunction<AccountId, Supplier<DataKey>, R> step, Consumer<List<R>> batches) {
        for (int first = 0; first < KeyRows.SECTIONS; first += SECTIONS_IN_BATCH) {
            Map<AccountId, Supplier<DataKey>> keys = new LinkedHashMap<>();
            map(IntStream.range(first, first + SECTIONS_IN_BATCH).boxed().toList(), rows::list)
                    .forEach(keys::putAll);
            batches.accept(map(keys.entrySet(), it -> step.apply(it.getKey(), it.getValue())));
        }
    }

    /** Lets users' commands go first. */
    static <T, R> List<R> map(Collection<T> values, Function<T, R> step) {
        List<R> results = new ArrayList<>();
        Step.pause(() -> results.addAll(Parallel.map(AT_ONCE, values, step)));
        return results;
    }
}
