package io.culver.lmtp.filter;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.model.sieve.AccountNeeds;
import io.culver.model.sieve.FilterOffer;
import io.culver.model.sieve.GlobalScripts;
import io.culver.sieve.ScriptSequence;
import io.culver.sieve.ScriptSequence.Member;
import io.culver.sieve.delivery.Account;
import io.culver.sieve.delivery.Delivery;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scripts for all users, parsed: those of this process's configuration, and within them the
 * stored ones. Immutable.
 */
final class GlobalFilter {
    private final String storedVersion;
    private final List<Member> before;
    private final List<Member> after;
    private final AccountNeeds needs;

    GlobalFilter(FilterConfig config, GlobalScripts stored) {
        var first = new ArrayList<>(config.before());
        var last = new ArrayList<>(config.after());
        if (!stored.before().isEmpty()) {
            first.addLast(new FilterConfig.Script("before", stored.before()));
        }
        if (!stored.after().isEmpty()) {
            last.addFirst(new FilterConfig.Script("after", stored.after()));
        }
        storedVersion = stored.version();
        before = parsed(first);
        after = parsed(last);
        AccountNeeds all = AccountNeeds.NONE;
        for (FilterConfig.Script script : Stream.concat(first.stream(), last.stream()).toList()) {
            all = all.and(script.text());
        }
        needs = all;
    }

    private static List<Member> parsed(List<FilterConfig.Script> scripts) {
        return scripts.stream().map(it -> Member.global(it.name(), it.text())).toList();
    }

    boolean isEmpty() {
        return before.isEmpty() && after.isEmpty();
    }

    String storedVersion() {
        return storedVersion;
    }

    FilterOffer offer(boolean isNeeded) {
        return new FilterOffer(storedVersion, isNeeded, needs);
    }

    /**
     * @param own the user's script; empty if they have none
     */
    ScriptSequence around(String own) {
        var members = new ArrayList<>(before);
        if (!own.isEmpty()) {
            members.add(Member.own(own));
        }
        members.addAll(after);
        return new ScriptSequence(members);
    }

    /** Whether the scripts only keep a message, for any account without a script of its own. */
    boolean onlyKeeps(Delivery delivery, Clock clock) {
        var account = new UnknownAccount();
        return around("").run(delivery, account, clock).isPlainKeep(delivery.mailbox())
                && !account.isAsked;
    }

    /** Records whether a result depends on the account. */
    private static final class UnknownAccount implements Account {
        private boolean isAsked;

        private <T> T guess(T value) {
            isAsked = true;
            return value;
        }

        @Override
        public boolean hasMailbox(MailboxName name) {
            return guess(false);
        }

        @Override
        public Optional<MailboxName> mailboxFor(SpecialUse use) {
            return guess(Optional.empty());
        }

        @Override
        public boolean hasUse(MailboxName name, SpecialUse use) {
            return guess(false);
        }

        @Override
        public List<String> addresses() {
            return guess(List.of());
        }

        @Override
        public Optional<String> script(ScriptPlace place, String name) {
            return guess(Optional.empty());
        }

        @Override
        public boolean hasSeen(String id) {
            return guess(false);
        }
    }
}
