package io.culver.node.frame.api;

import io.culver.model.LoginName;
import java.util.List;
import java.util.function.Predicate;

/**
 * Repeats in a restored store what was revoked, erased or put under legal hold since its backup.
 */
public interface TakeOver {

    /**
     * What the operator wants.
     *
     * @param from further places to read
     * @param takesCredentials for a login name, whether its later credentials replace the locked
     *     ones
     */
    record Order(
            Scope scope,
            List<String> from,
            Predicate<LoginName> takesCredentials,
            boolean isPreview) {
        public static final Order USUAL = new Order(Scope.ALL, List.of(), _ -> false, false);

        public Order withoutCredentials() {
            return new Order(scope, from, _ -> false, isPreview);
        }
    }

    /** What is taken over. */
    enum Scope {
        ALL,
        HOLDS,
        /** For a store that has served since, whose own changes must stay. */
        CREDENTIALS
    }

    /**
     * The outcome. The node's log has all lines.
     *
     * @param sources the later stores and backups that were read
     * @param unreadable the first of those that were not, or only in part, with the causes
     * @param count of all changes
     * @param changes the first of them; those of legal holds only for an officer
     * @param failures the first changes that this store has refused
     */
    record Result(
            List<String> sources,
            List<String> unreadable,
            long count,
            List<String> changes,
            List<String> failures) {

        public void print(Output out) {
            sources.forEach(it -> out.line("later record: %s", it));
            changes.forEach(it -> out.line("  %s", it));
            if (count > changes.size()) {
                out.line(
                        "  and %d more: the log of the mailbox node has all",
                        count - changes.size());
            }
            unreadable.forEach(it -> out.note("not read: " + it));
            if (sources.isEmpty() || !unreadable.isEmpty()) {
                out.note(
                        "what was revoked since the backup works again, unless a later record has it: name one with 'culver cluster adopt --from'");
            }
            failures.forEach(it -> out.failure("not taken over: " + it));
        }
    }

    /**
     * Can be repeated. Fails only while this store is unavailable.
     *
     * @param alive is called now and then, and throws to end the work
     */
    Result run(Order order, Caller caller, Runnable alive);
}
