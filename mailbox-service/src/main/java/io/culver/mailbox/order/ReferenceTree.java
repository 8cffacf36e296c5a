package io.culver.mailbox.order;

import io.culver.model.Computing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Steps 1 to 3 of THREAD REFERENCES: links messages by their references, with a dummy for each
 * missing message, then removes dummies that are not needed. RFC 5256 §3
 *
 * <p>Nodes are numbers: first the messages by ascending UID, then the dummies. Each message and
 * each reference adds at most one node of about 70 octets.
 */
final class ReferenceTree {
    private static final int NONE = -1;

    private final List<Candidate> messages;
    private final MessageIdTable known;
    private final LinkCutForest forest;
    private final int[] parents;
    private final int[] children;
    private int nodes;

    ReferenceTree(List<Candidate> messages) {
        this.messages = messages;
        nodes = messages.size();
        int nodesMax = nodes + references(messages);
        known = new MessageIdTable(nodesMax);
        forest = new LinkCutForest(nodesMax);
        parents = new int[nodesMax];
        Arrays.fill(parents, NONE);
        children = new int[nodesMax];
        for (int node = 0; node < messages.size(); node++) {
            long id = messages.get(node).keys().id();
            if (id != MessageIdHashes.NONE) {
                // Of messages with the same id, only the first one is found by it.
                known.nodeOf(id, node);
            }
        }
        for (int node = 0; node < messages.size(); node++) {
            link(node, messages.get(node).keys().references());
        }
    }

    private static int references(List<Candidate> messages) {
        return messages.stream().mapToInt(it -> it.keys().references().length).sum();
    }

    /** Step 1: links the references to each other (A), then the last one to the message (B). */
    private void link(int message, long[] references) {
        Computing.giveWay();
        int last = NONE;
        for (long id : references) {
            int node = known.nodeOf(id, nodes);
            nodes = Math.max(nodes, node + 1);
            if (last != NONE && parents[node] == NONE) {
                linkUnlessLoop(last, node);
            }
            last = node;
        }
        if (parents[message] != last) {
            cut(message);
            if (last != NONE) {
                linkUnlessLoop(last, message);
            }
        }
    }

    /**
     * Links a child that has no parent, unless it is the root of the parent's tree: that would make
     * a loop.
     */
    private void linkUnlessLoop(int parent, int child) {
        boolean isLoop = parent == child || (children[child] > 0 && forest.rootOf(parent) == child);
        if (!isLoop) {
            forest.link(child, parent);
            parents[child] = parent;
            children[parent]++;
        }
    }

    private void cut(int child) {
        if (parents[child] != NONE) {
            forest.cut(child);
            children[parents[child]]--;
            parents[child] = NONE;
        }
    }

    /**
     * Steps 2 and 3: returns the first messages of all threads. Dummies remain only at the top of a
     * thread, and only if they have at least two replies.
     */
    List<ThreadNode> threads() {
        List<ThreadNode> made = messages.stream().map(ThreadNode::of).toList();
        Map<Integer, ThreadNode> dummies = new HashMap<>();
        List<ThreadNode> heads = new ArrayList<>();
        for (int node = 0; node < messages.size(); node++) {
            int above = nearestAbove(node);
            if (above == NONE) {
                heads.add(made.get(node));
            } else if (isDummy(above)) {
                dummies.computeIfAbsent(above, _ -> ThreadNode.dummy()).add(made.get(node));
            } else {
                made.get(above).add(made.get(node));
            }
        }
        for (ThreadNode dummy : dummies.values()) {
            heads.addAll(dummy.replies().size() > 1 ? List.of(dummy) : dummy.replies());
        }
        return heads;
    }

    private boolean isDummy(int node) {
        return node >= messages.size();
    }

    /** The parent of a node once all dummies are removed except those at the top of a thread. */
    private int nearestAbove(int node) {
        int top = node;
        while (isSkipped(parents[top])) {
            top = parents[top];
        }
        int above = parents[top];
        for (int at = node; at != top; ) { // path compression: later searches are short
            int next = parents[at];
            parents[at] = above;
            at = next;
        }
        return above;
    }

    private boolean isSkipped(int node) {
        return node != NONE && isDummy(node) && parents[node] != NONE;
    }
}
