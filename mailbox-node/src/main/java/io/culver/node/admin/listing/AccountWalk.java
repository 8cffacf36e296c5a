package io.culver.node.admin.listing;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads the accounts that a caller may see, a bounded number in each call. For some domains it
 * reads their index, so that neither its work nor its cursors depend on other domains.
 */
final class AccountWalk {
    private final HostedDomains all;

    /** In alphabetical order; empty for all. */
    private final List<DomainName> domains;

    private final boolean mayScan;

    /**
     * @param only a domain that the caller has; absent for all of theirs
     */
    AccountWalk(Call<ListingTopic> on, Optional<DomainName> only) {
        all = on.topic().domains();
        mayScan = on.caller().hasAllDomains();
        domains =
                only.map(List::of)
                        .orElseGet(() ->
                                on.caller().domains().stream()
                                        .sorted(Comparator.comparing(DomainName::value))
                                        .toList());
    }

    /** Selects accounts. */
    interface Filter {
        /** Whether it selects fewer than all. */
        boolean isSelective();

        /** Whether {@link #select} reads the store. */
        boolean reads();

        /** Those of the accounts that it selects, in their order. */
        List<DirectoryEntry> select(List<DirectoryEntry> entries);
    }

    record Found(List<DirectoryEntry> entries, Optional<String> next) {}

    /** The domains that are read; empty for all. */
    List<DomainName> domains() {
        return domains;
    }

    boolean includes(DirectoryEntry entry) {
        return domains.isEmpty()
                || all.domainOf(entry.login()).filter(domains::contains).isPresent();
    }

    /** Up to {@code limit} accounts; fewer, or none, if the work of one call finds no more. */
    Found read(Optional<String> after, int limit, Filter filter) {
        Optional<Cursor> cursor = Optional.of(after.map(this::parse).orElseGet(this::first));
        List<DirectoryEntry> found = new ArrayList<>();
        if (cursor.get().domain().isPresent() && !all.index().buildFurther()) {
            return new Found(found, cursor.map(Cursor::text));
        }
        for (int i = 0;
                i < ListingLimits.BATCHES && cursor.isPresent() && found.size() < limit;
                i++) {
            cursor = readBatch(cursor.get(), limit - found.size(), filter, found);
        }
        return new Found(found, cursor.map(Cursor::text));
    }

    /** An installation that has no index does not get one just for a list that can do without. */
    private Cursor first() {
        boolean scans = mayScan && (domains.isEmpty() || !all.index().isComplete());
        return new Cursor(
                scans ? Optional.empty() : Optional.of(domains.getFirst()), Optional.empty());
    }

    private Cursor parse(String text) {
        Cursor cursor = Cursor.parse(text);
        if (!cursor.domain().map(domains::contains).orElse(mayScan)) {
            throw Cursor.invalid();
        }
        return cursor;
    }

    /** Adds up to {@code wanted} accounts, and returns where to continue. */
    private Optional<Cursor> readBatch(
            Cursor cursor, int wanted, Filter filter, List<DirectoryEntry> found) {
        boolean scans = cursor.domain().isEmpty();
        boolean takesAll = !filter.isSelective() && (!scans || domains.isEmpty());
        int size =
                takesAll
                        ? wanted
                        : scans && !filter.reads() ? ListingLimits.SCANNED : ListingLimits.EXAMINED;
        AccountDirectory.Page batch =
                cursor.domain()
                        .map(it -> all.index().page(it, cursor.position(), size))
                        .orElseGet(() -> all.directory().page(cursor.position(), size));
        List<DirectoryEntry> selected =
                filter.select(
                        batch.entries().stream()
                                .map(AccountDirectory.Page.Entry::entry)
                                .filter(this::includes)
                                .toList());
        found.addAll(selected.subList(0, Math.min(wanted, selected.size())));
        if (selected.size() > wanted) {
            return batch.entries().stream()
                    .filter(it -> it.entry().equals(found.getLast()))
                    .findFirst()
                    .map(it -> cursor.at(it.position()));
        }
        return batch.next().map(cursor::at).or(() -> cursor.domain().flatMap(this::after));
    }

    private Optional<Cursor> after(DomainName domain) {
        return domains.stream()
                .skip(domains.indexOf(domain) + 1L)
                .findFirst()
                .map(it -> new Cursor(Optional.of(it), Optional.empty()));
    }
}
