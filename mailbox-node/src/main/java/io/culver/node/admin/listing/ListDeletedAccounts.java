package io.culver.node.admin.listing;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Each page scans the records of all deletions, as {@code account undelete} does. */
@Description(
        name = "account deleted",
        audit = "list-deleted-accounts",
        right = Right.ACCOUNTS,
        reads = true,
        limitsItself = true,
        takesLong = true,
        text =
                "Lists the deleted accounts that undelete can restore, and until when, newest first.")
public record ListDeletedAccounts(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<ListingTopic, ListDeletedAccounts.Page>, Paged {
    /**
     * A deleted account.
     *
     * @param id as in log lines
     * @param nameTaken whether another account has its name now
     */
    public record Deleted(
            LoginName account, String id, Instant deleted, Instant keptUntil, boolean nameTaken) {}

    /** As {@link Paged} describes. */
    public record Page(List<Deleted> accounts, Optional<String> next) {}

    @Override
    public Page run(Call<ListingTopic> on) {
        int size = pageSize();
        NavigableMap<String, Deletion> newest = new TreeMap<>(Comparator.reverseOrder());
        on.directory()
                .forEachDeletion(it -> {
                    if (it.isErased()) {
                        return; // the cursor would name it
                    }
                    String position = positionOf(it);
                    boolean isBehind = after.isEmpty() || position.compareTo(after.get()) < 0;
                    if (isBehind
                            && on.topic().access().has(on.caller(), it.entry().login())
                            && !on.hides(it.entry().account())) {
                        newest.put(position, it);
                    }
                    if (newest.size() > size) {
                        newest.pollLastEntry();
                    }
                });
        return new Page(
                newest.values().stream().flatMap(it -> describe(it, on).stream()).toList(),
                newest.size() < size ? Optional.empty() : Optional.of(newest.lastKey()));
    }

    private static String positionOf(Deletion it) {
        return String.format(
                Locale.ROOT, "%015d-%s", it.time().toEpochMilli(), it.entry().account());
    }

    private static Optional<Deleted> describe(Deletion it, Call<ListingTopic> on) {
        AccountId id = it.entry().account();
        Optional<AccountId> holder =
                on.directory().findQuickly(it.entry().login()).map(DirectoryEntry::account);
        if (!on.accounts().deletion().isRestorable(it)) {
            return Optional.empty();
        }
        Instant end = it.time().plus(on.topic().owners().retention().period(id));
        // After an interrupted deletion, the account itself still has the name.
        boolean isTaken = holder.isPresent() && !holder.get().equals(id);
        return Optional.of(new Deleted(it.entry().login(), id.toString(), it.time(), end, isTaken));
    }

    @Override
    public void print(Page page, Output out) {
        for (Deleted it : page.accounts()) {
            out.line(
                    "%s  deleted %s, kept until %s%s",
                    it.account(),
                    it.deleted().truncatedTo(ChronoUnit.SECONDS),
                    it.keptUntil().truncatedTo(ChronoUnit.SECONDS),
                    it.nameTaken() ? ", another account has the name" : "");
        }
    }
}
