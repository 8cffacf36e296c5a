package io.culver.node.admin.upkeep;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Output;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The progress and the result of a verification. The sums are those of the finished accounts.
 *
 * @param examples the first hundred differences
 * @param finished the last account that is finished, if they come in the order of their names
 * @param position where the work resumes otherwise
 * @param latest the news of the account that is being verified
 */
public record Verified(
        long accounts,
        long messages,
        long differences,
        List<Difference> examples,
        Optional<LoginName> finished,
        Optional<Step> latest,
        Optional<String> position) {
    static final Verified NOTHING =
            new Verified(0, 0, 0, List.of(), Optional.empty(), Optional.empty(), Optional.empty());

    /** What differs, in one line. */
    public record Difference(LoginName account, String text) {}

    /**
     * How far one account is.
     *
     * @param entries of its log; 0 for an index
     * @param expunged messages that its index still has; 0 for an account
     * @param found the difference that was just found; if the account has ended, why it was not
     *     checked
     */
    public record Step(
            LoginName account,
            long messages,
            long entries,
            long expunged,
            long differences,
            Optional<String> found,
            boolean ended) {}

    /**
     * @param given the argument, which is printed as it was typed
     * @param counts what a step has read, in words
     */
    void print(Output out, Optional<LoginName> given, Function<Step, String> counts) {
        latest.ifPresent(it -> {
            if (it.found().isPresent()) {
                out.line("%s: %s", given.orElse(it.account()), it.found().get());
                if (it.differences() > 0) {
                    out.fails();
                }
            } else if (it.ended()) {
                out.line(
                        "%s: %s (%s)",
                        given.orElse(it.account()),
                        it.differences() == 0 ? "sound" : it.differences() + " differences",
                        counts.apply(it));
            } else {
                out.progress(it.account() + ": " + counts.apply(it));
            }
        });
    }
}
