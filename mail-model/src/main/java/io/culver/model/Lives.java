package io.culver.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The lives of an account after its first. They show which numbers are of its log, also beyond the
 * retention.
 *
 * @param later oldest first
 */
public record Lives(List<Life> later) {
    public static final Lives FIRST = new Lives(List.of());

    public Lives {
        later = List.copyOf(later);
    }

    /** The email ids from {@code from} on and below {@code to}. */
    public record Emails(long from, long to) {}

    public Lives plus(Life life) {
        return new Lives(Stream.concat(later.stream(), Stream.of(life)).toList());
    }

    /** Whether this number was skipped: whoever knows it has it from a life that was given up. */
    public boolean skip(ModSeq seq) {
        return later.stream().anyMatch(it -> it.skips(seq));
    }

    /** The same, only by a life after a gap in the store's heartbeat. */
    public boolean skipAfterGap(ModSeq seq) {
        return !later.isEmpty() && later.stream().anyMatch(it -> it.skips(seq) && it.isAfterGap());
    }

    /** Those that began as something was known to be lost or replaced, oldest first. */
    public List<Life> deliberate() {
        return later.stream().filter(it -> !it.isAfterGap()).toList();
    }

    /** Whether this email id is below those of the present life. */
    public boolean precedes(EmailId email) {
        return !later.isEmpty() && email.value() < later.getLast().firstEmail().value();
    }

    /** Whether this email id was skipped. */
    public boolean skip(EmailId email) {
        for (Life it : later) { // no stream: each append calls this
            if (it.skips(email)) {
                return true;
            }
        }
        return false;
    }

    /** The number of the entry that follows this one. */
    public ModSeq after(ModSeq seq) {
        return later.stream()
                .filter(it -> it.follows().equals(seq))
                .map(Life::first)
                .findFirst()
                .orElseGet(seq::next);
    }

    /** This number, or if it was skipped, that of the last entry before it. */
    public ModSeq lastUpTo(ModSeq seq) {
        return later.stream()
                .filter(it -> it.skips(seq))
                .map(Life::follows)
                .findFirst()
                .orElse(seq);
    }

    /** Whether a life that began after this entry has renewed UIDVALIDITY. */
    public boolean renewAfter(ModSeq seq) {
        return !later.isEmpty()
                && later.stream().anyMatch(it -> it.renews() && it.first().isAfter(seq));
    }

    /** The email ids below {@code end} that were not skipped, ascending. */
    public List<Emails> emailsBelow(long end) {
        List<Emails> all = new ArrayList<>();
        long from = 1;
        for (Life it : later) {
            all.add(new Emails(from, Math.min(it.skippedEmail().value(), end)));
            from = it.firstEmail().value();
        }
        all.add(new Emails(from, end));
        return all.stream().filter(it -> it.from() < it.to()).toList();
    }
}
