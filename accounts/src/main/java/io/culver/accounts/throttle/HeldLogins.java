package io.culver.accounts.throttle;

import io.culver.model.MailException;
import io.culver.model.login.DelayedLogins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The users and addresses whose logins must wait, at all nodes. */
public final class HeldLogins {
    private final DelayedLogins.Register here;
    private final ThrottlePeers peers;

    public HeldLogins(DelayedLogins.Register here, ThrottlePeers peers) {
        this.here = here;
        this.peers = peers;
    }

    /**
     * The combined response of the nodes that responded.
     *
     * @param silentNodes the number of the others
     */
    public record Combined<T>(T value, int silentNodes) {}

    /** Those with the most wrong passwords first, up to {@link DelayedLogins.Register#MAX}. */
    public Combined<List<DelayedLogins>> list(Predicate<DelayedLogins> isWanted) {
        List<DelayedLogins> held = new ArrayList<>();
        int silent = forEachNode(node -> held.addAll(node.list()));
        return new Combined<>(
                held.stream()
                        .filter(isWanted)
                        .sorted(Comparator.comparingInt(DelayedLogins::wrongPasswords).reversed())
                        .limit(DelayedLogins.Register.MAX)
                        .toList(),
                silent);
    }

    /** Forgets the wrong passwords of a user or an address, and returns whether there were any. */
    public Combined<Boolean> release(String name) {
        List<Boolean> released = new ArrayList<>();
        int silent = forEachNode(node -> released.add(node.release(name)));
        return new Combined<>(released.contains(true), silent);
    }

    /** Returns the number of nodes that did not respond. */
    private int forEachNode(Consumer<DelayedLogins.Register> action) {
        int silent = 0;
        for (var node : Stream.concat(Stream.of(here), peers.all().stream()).toList()) {
            try {
                action.accept(node);
            } catch (MailException unavailable) {
                silent++;
            }
        }
        return silent;
    }
}
