package io.culver.standalone.operator;

import io.culver.model.AccountId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The model of one installation's legal holds: which mail each matter must be able to produce. A
 * word stands for each message.
 */
final class Custody {
    static final Duration RETENTION = Duration.ofDays(14);
    static final Duration RELEASE_DELAY = Duration.ofDays(30);

    /** Those that exist or could be undeleted, in the order in which they came. */
    final Map<AccountId, Account> accounts = new LinkedHashMap<>();

    final List<Duty> duties = new ArrayList<>();

    /** What the model knows of an account. */
    static final class Account {
        final AccountId id;
        String name;
        Optional<Instant> deleted = Optional.empty();
        Duration retention = RETENTION;

        /** Present and restorable mail, with the time at which it was last in a mailbox. */
        final Map<String, Instant> restorable = new TreeMap<>();

        Account(AccountId id, String name) {
            this.id = id;
            this.name = name;
        }

        Account copy() {
            var copy = new Account(id, name);
            copy.deleted = deleted;
            copy.retention = retention;
            copy.restorable.putAll(restorable);
            return copy;
        }
    }

    /** One account in one matter. */
    record Duty(String matter, AccountId account, Set<String> owed, Optional<Instant> ends) {
        Duty copy() {
            return new Duty(matter, account, new TreeSet<>(owed), ends);
        }
    }

    List<Account> all(boolean areDeleted) {
        return accounts.values().stream()
                .filter(it -> it.deleted.isPresent() == areDeleted)
                .toList();
    }

    Stream<Duty> of(String matter) {
        return duties.stream().filter(it -> it.matter.equals(matter));
    }

    boolean isUnderHold(Account account) {
        return duties.stream().anyMatch(it -> it.account.equals(account.id));
    }

    List<String> matters() {
        return duties.stream().map(Duty::matter).distinct().toList();
    }

    void hold(String matter, Account account) {
        duties.add(
                new Duty(
                        matter,
                        account.id,
                        new TreeSet<>(account.restorable.keySet()),
                        Optional.empty()));
    }

    void release(String matter, Instant now) {
        Optional<Instant> end = Optional.of(now.plus(RELEASE_DELAY));
        duties.replaceAll(it ->
                it.matter.equals(matter) && it.ends.isEmpty()
                        ? new Duty(matter, it.account, it.owed, end)
                        : it);
    }

    /** Records that this mail is in the account now. */
    void has(Account account, Collection<String> words, Instant now) {
        words.forEach(it -> account.restorable.put(it, now));
        duties.stream()
                .filter(it -> it.account.equals(account.id))
                .forEach(it -> it.owed.addAll(words));
    }

    /** Forgets what need not be kept any more. */
    void age(Instant now) {
        for (Account account : List.copyOf(accounts.values())) {
            Instant begin = now.minus(account.retention);
            account.restorable.values().removeIf(begin::isAfter);
            if (account.deleted.filter(begin::isAfter).isPresent()) {
                accounts.remove(account.id);
            }
        }
        duties.removeIf(it -> it.ends.filter(end -> !end.isAfter(now)).isPresent());
    }

    /** What a pack or a backup of these accounts has. */
    Custody copy(Predicate<AccountId> isWanted) {
        var copy = new Custody();
        accounts.values().stream()
                .filter(it -> isWanted.test(it.id))
                .forEach(it -> copy.accounts.put(it.id, it.copy()));
        duties.stream()
                .filter(it -> isWanted.test(it.account))
                .forEach(it -> copy.duties.add(it.copy()));
        return copy;
    }

    /** Accounts replace their earlier selves, but no arrival ends a duty. */
    void accept(Custody arriving) {
        Custody copy = arriving.copy(_ -> true);
        accounts.putAll(copy.accounts);
        duties.addAll(copy.duties);
    }
}
