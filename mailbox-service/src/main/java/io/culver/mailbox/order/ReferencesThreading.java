package io.culver.mailbox.order;

import io.culver.model.Computing;
import io.culver.runtime.schedule.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** THREAD REFERENCES: threads by message ids, then merged by subject. RFC 5256 §3 */
final class ReferencesThreading {
    private ReferencesThreading() {}

    static List<ThreadNode> threads(List<Candidate> messages) {
        List<ThreadNode> threads = new ReferenceTree(messages).threads(); // steps 1 to 3
        threads.stream()
                .filter(ThreadNode::isDummy)
                .forEach(dummy -> dummy.replies().sort(ThreadNode.BY_DATE));
        threads.sort(Effort.givingWay(ThreadNode.BY_DATE)); // step 4
        List<ThreadNode> merged = mergeSubjects(threads); // step 5
        sortReplies(merged); // step 6
        merged.sort(Effort.givingWay(ThreadNode.BY_DATE));
        return merged;
    }

    /**
     * Sorts replies at every level, from the top down. Only the top level has dummies, so the
     * replies below are comparable by their own dates.
     */
    static void sortReplies(List<ThreadNode> threads) {
        List<ThreadNode> level = threads;
        while (!level.isEmpty()) {
            List<ThreadNode> below = new ArrayList<>();
            for (ThreadNode node : level) {
                if (!node.replies().isEmpty()) {
                    node.replies().sort(ThreadNode.BY_DATE);
                    below.addAll(node.replies());
                }
            }
            level = below;
        }
    }

    private static List<ThreadNode> mergeSubjects(List<ThreadNode> threads) {
        Map<byte[], ThreadNode> table = new TreeMap<>(Arrays::compareUnsigned);
        for (ThreadNode thread : threads) {
            if (hasSubject(thread)) {
                table.merge(subject(thread), thread, ReferencesThreading::keptInTable);
            }
        }
        List<ThreadNode> merged = new ArrayList<>();
        for (ThreadNode thread : threads) {
            if (hasSubject(thread)) {
                table.merge(subject(thread), thread, ReferencesThreading::merge);
            } else {
                merged.add(thread);
            }
        }
        merged.addAll(table.values());
        return merged;
    }

    private static boolean hasSubject(ThreadNode thread) {
        Computing.giveWay();
        return subject(thread).length > 0;
    }

    private static byte[] subject(ThreadNode thread) {
        return thread.first().keys().subject();
    }

    private static boolean isReply(ThreadNode thread) {
        return thread.first().keys().isReply();
    }

    /** Step 5 B iv: the one of two threads with the same subject that stays in the table. */
    private static ThreadNode keptInTable(ThreadNode known, ThreadNode current) {
        boolean isBetter = current.isDummy() || (isReply(known) && !isReply(current));
        return !known.isDummy() && isBetter ? current : known;
    }

    /** Step 5 C: merges a thread into the one in the table. */
    private static ThreadNode merge(ThreadNode known, ThreadNode current) {
        if (known == current) {
            return known;
        }
        if (known.isDummy() && current.isDummy()) {
            known.replies().addAll(current.replies());
        } else if (known.isDummy() || (isReply(current) && !isReply(known))) {
            known.add(current);
        } else {
            ThreadNode both = ThreadNode.dummy();
            both.add(known);
            both.add(current);
            return both;
        }
        return known;
    }
}
