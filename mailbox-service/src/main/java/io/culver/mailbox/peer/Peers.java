package io.culver.mailbox.peer;

import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Release;
import io.culver.model.Version;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.routing.Ring;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other nodes of the mailbox service. */
public interface Peers {
    /** Without other nodes. */
    Peers NONE =
            new Peers() {
                @Override
                public boolean belongsElsewhere(AccountId account) {
                    return false;
                }

                @Override
                public void announce(AccountId account, ModSeq seq) {}

                @Override
                public boolean sweep(AccountId account) {
                    throw new IllegalStateException("there is no other node");
                }

                @Override
                public void onMove(Runnable listener) {}
            };

    /** Whether the account belongs to another node. Returns immediately. */
    boolean belongsElsewhere(AccountId account);

    /** Whether front ends may watch the account at another node, as they do while it moves. */
    default boolean mayBeWatchedElsewhere(AccountId account) {
        return belongsElsewhere(account);
    }

    /**
     * Notifies the account's node of a change that this node made. Fails with {@code UNAVAILABLE}
     * if it cannot be reached.
     */
    void announce(AccountId account, ModSeq seq);

    /** What this node sweeps now. May call other nodes. */
    default SweepShare sweepShare() {
        return SweepShare.ALL;
    }

    /**
     * Has an account that belongs elsewhere swept by its node, which may have it in memory. Returns
     * false if nothing was due. Fails with {@code UNAVAILABLE} if that node cannot be reached.
     */
    boolean sweep(AccountId account);

    /**
     * Has the account's node send what the receiver with this number waits for in its log. Returns
     * false if that node cannot be reached.
     */
    default boolean resumeReceiver(int receiver, AccountId account) {
        return false;
    }

    /**
     * What another node has reported of itself.
     *
     * @param version absent if it does not answer
     */
    record Node(String name, Optional<Version> version, boolean readsBucket) {
        public Optional<Release> release() {
            return version.map(Release::of);
        }
    }

    /** The name by which the others know this node, if that is known. */
    default Optional<String> ownName() {
        return Optional.empty();
    }

    /** The other nodes that are ready, by their names. Asks those that have not answered yet. */
    default List<Node> others() {
        return List.of();
    }

    /**
     * Asks each of the {@link #others} for the fingerprints of its master keys; absent for a node
     * that does not answer.
     */
    default Map<String, Optional<List<String>>> masterKeys() {
        return Map.of();
    }

    /** Whether each node of the target is ready, so that {@link #others} misses none. */
    default boolean areAllReady() {
        return true;
    }

    /**
     * A connected node of a release before {@link Release#OLDEST_NEIGHBOUR}. Returns immediately.
     */
    default Optional<String> tooOld() {
        return Optional.empty();
    }

    /**
     * The guard against a node that is {@link #tooOld}, and could misread any change. Fails with
     * {@code CANNOT}.
     *
     * @param use what would change something, as the subject of a sentence
     */
    default void requireNoneTooOld(String use) {
        Optional<String> node = tooOld();
        if (node.isPresent()) {
            throw new MailException(
                    MailError.CANNOT, use + " is refused, as " + Ring.describeTooOld(node.get()));
        }
    }

    private Optional<Node> before(Release needed) {
        return others().stream()
                .filter(node -> node.release().map(it -> it.isBefore(needed)).orElse(true))
                .findFirst();
    }

    /**
     * Fails unless all ready nodes have reported this release or a later one: with {@code CANNOT},
     * or with {@code UNAVAILABLE} if a node does not answer.
     *
     * @param use what needs the release, as the subject of a sentence
     */
    default void require(Release needed, String use) {
        requireNoneTooOld(use);
        Optional<Node> earlier = before(needed);
        if (earlier.isPresent()) {
            String text = use + " must wait until mailbox node " + earlier.get().name();
            Release release =
                    earlier.get()
                            .release()
                            .orElseThrow(() ->
                                    new MailException(
                                            MailError.UNAVAILABLE, text + " reports its version"));
            throw new MailException(
                    MailError.CANNOT,
                    text + " is upgraded: it runs " + release + ", and " + needed + " is needed");
        }
    }

    /** Keeps adding the other nodes' rules for dialogues to these; returns what ends that. */
    default Runnable follow(DialogueRules rules) {
        return () -> {};
    }

    /** Registers a listener that is called whenever the set of nodes changes. */
    void onMove(Runnable listener);

    /** The wrong passwords that the other nodes count. */
    default ThrottlePeers throttles() {
        return ThrottlePeers.NONE;
    }
}
