package io.culver.node.admin.figures;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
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
 * The number of all accounts, and the size of their mail. It is stored by slice and not by node, so
 * no account counts twice when nodes come and go. Thread-safe.
 */
public final class AccountTotals {
    /** Of one slice, or of all. */
    public record Total(long accounts, long storage, boolean hasTwins) {
        Total(long accounts, long storage) {
            this(accounts, storage, false);
        }

        private static final Total NONE = new Total(0, 0);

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

    /** Absent until each slice was counted once. */
    Optional<Total> total() {
        AccountDirectory.Page first = firstPage();
        if (first.next().isEmpty()) {
            return Optional.of(
                    first.entries().stream()
                            .map(it -> of(it.entry().account()))
                            .reduce(Total.NONE, Total::plus));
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

    /** Writes only if the figures have changed. Calls {@code pause} before each account. */
    void count(DirectorySlice slice, Runnable pause) {
        var accounts = new LongAdder();
        var storage = new LongAdder();
        var twinNames = new LongAdder();
        directory.forEach(
                slice,
                entry -> {
                    pause.run();
                    accounts.increment();
                    twinNames.add(twins.of(entry).size());
                    storage.add(of(entry.account()).storage);
                });
        String row = Integer.toString(slice.index());
        var _ = slices.deleteIfDamaged(row);
        var _ =
                slices.update(
                        row,
                        _ ->
                                Optional.of(
                                        new Total(
                                                accounts.sum(),
                                                storage.sum(),
                                                twinNames.sum() > 0)));
    }

    /** An account that is damaged, or follows another server, counts without its mail. */
    private Total of(AccountId account) {
        try {
            return new Total(
                    1, owners.quota(account).usage().getOrDefault(QuotaResource.STORAGE, 0L));
        } catch (MailException failure) {
            if (failure.error() == MailError.UNAVAILABLE && isReadable(account)) {
                throw failure;
            }
            return new Total(1, 0);
        }
    }

    private boolean isReadable(AccountId account) {
        return switch (owners.statuses().of(account)) {
            case OPEN -> true;
            case CLOSED, MOVING, FOLLOWING, FROZEN -> false;
        };
    }

    /**
     * All {@link TwinNames} if there are few accounts. Otherwise those of one slice in which the
     * last count has found some.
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
