package io.culver.mailbox.watch;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides when the log of each watched account is read, however many front ends watch it. Each
 * account has a fixed second of the interval, by its id, which spreads the reads. Thread-safe.
 */
final class WatchSchedule {
    private static final int SECONDS = (int) MailboxLimits.WATCH_CHECK_INTERVAL.toSeconds();
    private static final int SHORT_SECONDS =
            (int) MailboxLimits.SHORT_WATCH_CHECK_INTERVAL.toSeconds();

    /** For each second, its accounts with their watches. */
    private final List<Map<AccountId, List<Watch>>> slots =
            Stream.<Map<AccountId, List<Watch>>>generate(LinkedHashMap::new)
                    .limit(SECONDS)
                    .toList();

    /** Accounts whose last check failed. */
    private final Set<AccountId> failed = new HashSet<>();

    /** Accounts that are due in the next second, whatever their own one is. */
    private final Set<AccountId> soon = new LinkedHashSet<>();

    private int second;

    /** For how many more seconds all accounts have the short interval. */
    private int shortenedFor;

    synchronized void add(AccountId account, Watch watch) {
        slot(account).computeIfAbsent(account, _ -> new ArrayList<>(1)).add(watch);
    }

    synchronized void remove(AccountId account, Watch watch) {
        List<Watch> watches = slot(account).get(account);
        if (watches != null && watches.remove(watch) && watches.isEmpty()) {
            slot(account).remove(account);
            failed.remove(account);
            soon.remove(account);
        }
    }

    synchronized List<Watch> watches(AccountId account) {
        return List.copyOf(slot(account).getOrDefault(account, List.of()));
    }

    /** Makes an account due within the short interval. */
    synchronized void retry(AccountId account) {
        if (slot(account).containsKey(account)) {
            failed.add(account);
        }
    }

    /** Makes a watched account due once more. */
    synchronized void addToNextSecond(AccountId account) {
        soon.add(account);
    }

    /** Gives all accounts the short interval, for the length of a usual one. */
    synchronized void shorten() {
        shortenedFor = SECONDS;
    }

    /** Advances by one second, and returns the accounts that are due. */
    synchronized List<AccountId> nextSecond() {
        second = (second + 1) % SECONDS;
        Set<AccountId> due = new LinkedHashSet<>(soon);
        soon.clear();
        for (int slot = second % SHORT_SECONDS; slot < SECONDS; slot += SHORT_SECONDS) {
            for (AccountId account : slots.get(slot).keySet()) {
                if (failed.remove(account) || slot == second || shortenedFor > 0) {
                    due.add(account);
                }
            }
        }
        shortenedFor = Math.max(0, shortenedFor - 1);
        return List.copyOf(due);
    }

    private Map<AccountId, List<Watch>> slot(AccountId account) {
        return slots.get(Math.floorMod(account.value().hashCode(), SECONDS));
    }
}
