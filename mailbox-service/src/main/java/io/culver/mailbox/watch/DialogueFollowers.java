package io.culver.mailbox.watch;

import io.culver.proto.dialogue.DialogueRule;
import io.culver.proto.dialogue.DialogueRules;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The processes to which this node sends its rules for dialogues. Each gets the next version once
 * it has confirmed the last, so nothing piles up for one that hangs. Thread-safe.
 */
public final class DialogueFollowers {
    /** How long a command waits for confirmations. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final DialogueRules rules;
    private final Map<Follower, Progress> followers = new HashMap<>();
    private boolean isLeaving;

    /** A front end or mailbox node. Its methods must not block. */
    public interface Follower {
        void send(List<DialogueRule> rules);

        void end();
    }

    private enum Progress {
        CURRENT,
        SENT,

        /** The rules have changed since they were sent. */
        OUTDATED
    }

    private DialogueFollowers(DialogueRules rules) {
        this.rules = rules;
    }

    public static DialogueFollowers of(DialogueRules rules) {
        var followers = new DialogueFollowers(rules);
        rules.onChange(followers::changed);
        return followers;
    }

    /** This node's rules. Followers get each change of them. */
    public DialogueRules rules() {
        return rules;
    }

    public synchronized void add(Follower follower) {
        if (isLeaving) {
            follower.end();
        } else {
            send(follower, rules.all());
        }
    }

    private void send(Follower follower, List<DialogueRule> all) {
        followers.put(follower, Progress.SENT);
        follower.send(all);
    }

    private synchronized void changed() {
        List<DialogueRule> all = rules.all();
        for (Follower follower : List.copyOf(followers.keySet())) {
            if (followers.replace(follower, Progress.OUTDATED) == Progress.CURRENT) {
                send(follower, all);
            }
        }
    }

    /** The follower has applied what it was sent last. */
    public synchronized void confirm(Follower follower) {
        if (followers.replace(follower, Progress.CURRENT) == Progress.OUTDATED) {
            send(follower, rules.all());
        }
        notifyAll();
    }

    public synchronized void remove(Follower follower) {
        if (followers.remove(follower) != null) {
            follower.end();
            notifyAll();
        }
    }

    /** Waits until all followers have the current rules; returns how many do not respond. */
    public synchronized int awaitAll() {
        long end = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (behind() > 0 && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return behind();
    }

    private int behind() {
        return (int) followers.values().stream().filter(it -> it != Progress.CURRENT).count();
    }

    /** Ends all streams, including new ones, as this node is stopping. */
    public synchronized void leave() {
        isLeaving = true;
        List.copyOf(followers.keySet()).forEach(this::remove);
    }
}
