package io.culver.node.admin.figures;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.node.admin.sender.TwinNames;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The number of all accounts, and the size of their mail. Accounts that fit on one page of the
 * directory are counted on demand. Otherwise the stored counts of the slices are added up: they are
 * by slice and not by node, so no account counts twice when nodes come and go. Thread-safe.
 */
public final class AccountTotals {
    /**
     * The figures of one slice, or of all.
     *
     * @param hasTwins whether a slice has {@link TwinNames}; false in a sum
     */
    public record Total(long accounts, long storage, boolean hasTwins) {
        Total(long accounts, long storage) {
            this(accounts, storage, false);
        }

        private Total plus(Total other) {
            return new Total(accounts + other.accounts, storage + other.storage);
        }
    }

    private final AccountDirectory directory;
    private final AccountOwners owners;
    private final Table<Total> slices;
    private final TwinNames twins;

    AccountTotals(AccountDirectory directory, AccountOwners owners, Registry registry) {
        this.directory = directory;
        this.owners = owners;
        slices = new Table<>(registry, FigureSections.SLICES.at(), Total.class);
        twins = new TwinNames(directory);
    }

    /** Absent if there are many accounts, and a slice has never been counted. */
    Optional<Total> total() {
        AccountDirectory.Page first = firstPage();
        if (first.next().isEmpty()) {
            long storage =
                    first.entries().stream().mapToLong(it -> storageOf(it.entry().account())).sum();
            return Optional.of(new Total(first.entries().size(), storage));
        }
        List<Total> counted = slices.stream().map(Map.Entry::getValue).toList();
        return counted.size() < DirectorySlice.COUNT
                ? Optional.empty()
                : counted.stream().reduce(Total::plus);
    }

    /** Whether {@link #total} needs the counts of the slices. */
    boolean areMany() {
        return firstPage().next().isPresent();
    }

    private AccountDirectory.Page firstPage() {
        return directory.page(Optional.empty(), FigureLimits.COUNTED_AT_ONCE + 1);
    }

    /** Counts a slice, and stores its total. Calls {@code pause} before each account. */
    void count(DirectorySlice slice, Runnable pause) {
        var accounts = new LongAdder();
        var storage = new LongAdder();
        var twinNames = new LongAdder();
        directory.forEach(
                slice,
                slice,
                entry -> {
                    pause.run();
                    accounts.increment();
                    twinNames.add(twins.of(entry).size());
                    storage.add(storageOf(entry.account()));
                });
        String row = Integer.toString(slice.index());
        slices.deleteIfDamaged(row);
        slices.put(row, new Total(accounts.sum(), storage.sum(), twinNames.sum() > 0));
    }

    /** Zero for an account that is not open, such as a damaged one. Fails if the store does. */
    private long storageOf(AccountId account) {
        try {
            return owners.quota(account).usage().getOrDefault(QuotaResource.STORAGE, 0L);
        } catch (MailException failure) {
            if (failure.error() == MailError.UNAVAILABLE
                    && !failure.has(Cause.MISSING_KEY)
                    && isReadable(account)) {
                throw failure;
            }
            return 0;
        }
    }

    private boolean isReadable(AccountId account) {
        return switch (owners.statuses().of(account)) {
            case OPEN -> true;
            case CLOSED, MOVING, FOLLOWING, FROZEN -> false;
        };
    }

    /**
     * All {@link TwinNames} if there are few accounts. Otherwise those of the first slice whose
     * stored total reports some.
     */
    List<LoginName> twins() {
        AccountDirectory.Page first = firstPage();
        if (first.next().isEmpty()) {
            return first.entries().stream().flatMap(it -> twins.of(it.entry()).stream()).toList();
        }
        return slices.stream()
                .filter(it -> it.getValue().hasTwins)
                .findFirst()
                .map(it -> twins.in(new DirectorySlice(Integer.parseInt(it.getKey()))))
                .orElse(List.of());
    }
}
