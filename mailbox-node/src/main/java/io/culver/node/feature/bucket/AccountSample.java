package io.culver.node.feature.bucket;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Up to {@link ObjectLimits#STATUS_ACCOUNTS} accounts that stand for more.
 *
 * @param total the number of all; estimated from about 100,000 on
 */
record AccountSample(List<AccountId> accounts, long total) {
    /**
     * From this many accounts in the first slice on, a few slices stand for all. In the embedded
     * store, whose slices are uneven, the first is empty.
     */
    private static final int LARGE_SLICE = 100;

    AccountSample {
        accounts = accounts.stream().limit(ObjectLimits.STATUS_ACCOUNTS).toList();
    }

    static AccountSample of(AccountDirectory directory) {
        List<AccountId> accounts = new ArrayList<>();
        var read = new AtomicLong();
        Consumer<DirectoryEntry> add =
                it -> {
                    if (read.incrementAndGet() <= ObjectLimits.STATUS_ACCOUNTS) {
                        accounts.add(it.account());
                    }
                };
        DirectorySlice first = DirectorySlice.ALL.getFirst();
        directory.forEach(first, first, add);
        if (read.get() < LARGE_SLICE) {
            accounts.clear();
            read.set(0);
            directory.forEach(add);
            return new AccountSample(accounts, read.get());
        }
        int slices = 1;
        while (read.get() < ObjectLimits.STATUS_ACCOUNTS && slices < DirectorySlice.COUNT) {
            DirectorySlice next = new DirectorySlice(slices++);
            directory.forEach(next, next, add);
        }
        return new AccountSample(accounts, read.get() * DirectorySlice.COUNT / slices);
    }
}
