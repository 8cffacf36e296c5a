package io.culver.node.admin.cluster;

import io.culver.model.Version;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.task.OpenTasks;
import io.culver.proto.routing.Weight;
import io.culver.storage.StoreLayout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The cluster as one mailbox node sees it. All lists are in the order of their names.
 *
 * @param oneProcess whether all roles are in one process, which is then the only node of each kind
 * @param frontEnds those of IMAP; each connects to all nodes at its first login
 * @param bucket absent if none is configured
 * @param tasks absent if the store does not respond
 * @param version that of the node which has made this report
 * @param copySince when this store was restored from a backup, until it is declared the original
 * @param lastBackup when it began; absent before the first one
 * @param upgrade absent if the store does not respond
 * @param purgingBehind after outages and jumps of the clock; absent if purging follows the clock
 */
public record ClusterState(
        boolean oneProcess,
        List<MailboxNode> mailboxNodes,
        List<SearchNode> searchNodes,
        List<FrontEnd> frontEnds,
        StoreState store,
        Optional<BucketState> bucket,
        Optional<OpenTasks> tasks,
        Optional<Version> version,
        Optional<Instant> copySince,
        Optional<Instant> lastBackup,
        Health health,
        Optional<UpgradeState> upgrade,
        Optional<Duration> purgingBehind) {
    public enum Readiness {
        READY,
        JOINING,
        LEAVING,
        DOWN
    }

    /**
     * A mailbox node.
     *
     * @param ejected whether it gets no work because it is slow or has lost the store. Its state is
     *     then {@code joining}.
     * @param weight from 0 to 100: its share of the accounts, compared with a node that is ready
     * @param answering whether it has made this report
     * @param version absent if it does not respond
     */
    public record MailboxNode(
            String name,
            Readiness state,
            boolean ejected,
            int weight,
            boolean answering,
            Optional<Version> version) {
        /** A node without a weight is down. */
        static MailboxNode of(
                String name,
                Optional<Weight> weight,
                boolean answering,
                Optional<Version> version) {
            Readiness state = weight.map(MailboxNode::stateOf).orElse(Readiness.DOWN);
            Weight known = weight.orElse(Weight.NONE);
            return new MailboxNode(
                    name, state, known.isPassedOver(), known.percent(), answering, version);
        }

        /** The last release cannot read a further state, so an ejection is a field of its own. */
        private static Readiness stateOf(Weight weight) {
            if (weight.isLeaving()) {
                return Readiness.LEAVING;
            }
            return weight.isFull() ? Readiness.READY : Readiness.JOINING;
        }

        String line() {
            String word = ejected ? "ejected" : TextForms.format(state);
            return "mailbox node %s: %s, weight %s".formatted(name, word, weight);
        }
    }

    public record SearchNode(String name, boolean ready, Optional<Version> version) {}

    /**
     * A connected front end.
     *
     * @param sessions logins by IMAP, POP3 and ManageSieve; absent if it does not count them
     */
    public record FrontEnd(
            String name, boolean responds, Optional<Long> sessions, Optional<Version> version) {}

    /**
     * The store.
     *
     * @param responds whether it has just answered a read
     * @param nodes empty for a store in this process
     */
    public record StoreState(StoreLayout.Kind kind, boolean responds, List<StoreNode> nodes) {}

    /**
     * Whether {@code cluster finalize-upgrade} has ended the rollback.
     *
     * @param obstacle why it would be refused; absent if it is due, or done
     */
    public record UpgradeState(boolean finalized, Optional<String> obstacle) {}

    public record StoreNode(String name, String datacenter, String rack, boolean up) {}

    /**
     * The object storage for old mail.
     *
     * @param names two if there is a second copy
     * @param trouble why moving mail is paused
     */
    public record BucketState(List<String> names, Optional<String> trouble) {}
}
