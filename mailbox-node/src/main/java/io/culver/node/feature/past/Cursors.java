package io.culver.node.feature.past;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Paged;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pages of the past continue at a number: a mod-sequence, or how many entries were listed. */
final class Cursors {
    private Cursors() {}

    /** Fails with {@code INVALID} if {@code after} is no number. */
    static Optional<Long> of(Paged operation) {
        return operation
                .after()
                .map(text -> {
                    if (!text.matches("[0-9]{1,18}")) {
                        throw new MailException(
                                MailError.INVALID, "arguments.after: give the value of next");
                    }
                    return Long.parseLong(text);
                });
    }

    static Optional<String> at(long number) {
        return Optional.of(Long.toString(number));
    }

    /** The entries of the requested page. */
    static <T> List<T> page(Paged operation, Stream<T> all) {
        return all.skip(of(operation).orElse(0L)).limit(operation.pageSize()).toList();
    }

    /** Where the page after this one begins, if this one is full. */
    static Optional<String> after(Paged operation, List<?> page) {
        return page.size() == operation.pageSize()
                ? at(of(operation).orElse(0L) + page.size())
                : Optional.empty();
    }
}
