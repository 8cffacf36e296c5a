package io.culver.node.frame.walk;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Lists the accounts after a position, by reading each slice once. Few accounts come in the order
 * of their names. More come by slice and id, which a renaming does not change.
 */
final class DirectoryOrder {
    /** An account, and the position after it. */
    record Listed(AccountId account, LoginName login, WalkPosition position) {}

    private DirectoryOrder() {}

    /**
     * @param sorted the most accounts that are sorted by name
     */
    static void forEach(
            AccountDirectory directory, WalkPosition from, int sorted, Consumer<Listed> visitor) {
        String last = from.inSlices().orElse("0000");
        boolean maySort = from.inSlices().isEmpty();
        List<Listed> read = new ArrayList<>();
        for (DirectorySlice slice :
                DirectorySlice.ALL.subList(
                        Integer.parseInt(last, 0, 4, 10), DirectorySlice.COUNT)) {
            read.addAll(of(directory, slice).tailMap(last, false).values());
            maySort &= read.size() <= sorted;
            if (!maySort) {
                read.forEach(visitor);
                read.clear();
            }
        }
        String finished = from.finished().map(LoginName::value).orElse("");
        read.removeIf(it -> it.login().value().compareTo(finished) <= 0);
        read.sort(Comparator.comparing(it -> it.login().value()));
        read.forEach(it ->
                visitor.accept(
                        new Listed(it.account(), it.login(), WalkPosition.after(it.login()))));
    }

    private static NavigableMap<String, Listed> of(
            AccountDirectory directory, DirectorySlice slice) {
        String prefix = String.format(Locale.ROOT, "%04d ", slice.index());
        NavigableMap<String, Listed> all = new TreeMap<>();
        directory.forEach(
                slice,
                slice,
                it -> {
                    String key = prefix + it.account();
                    all.put(
                            key,
                            new Listed(
                                    it.account(),
                                    it.login(),
                                    new WalkPosition(Optional.empty(), Optional.of(key))));
                });
        return all;
    }
}
