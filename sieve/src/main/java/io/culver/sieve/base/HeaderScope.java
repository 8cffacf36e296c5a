package io.culver.sieve.base;

import io.culver.mime.HeaderField;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.MimeParts;
import io.culver.sieve.language.Run;
import java.util.List;
import java.util.function.Predicate;

/** {@code [":mime"] [":anychild"]}: which headers a test reads. RFC 5703 §4 */
enum HeaderScope {
    MESSAGE,
    PART,
    PART_AND_DESCENDANTS;

    static HeaderScope parse(Arguments in) {
        boolean isMime = in.flag("mime", "mime");
        boolean isAnyChild = in.flag("anychild", "mime");
        if (isAnyChild && !isMime) {
            throw in.error(":anychild needs :mime");
        }
        return isAnyChild ? PART_AND_DESCENDANTS : isMime ? PART : MESSAGE;
    }

    /** Whether a test holds for one of the headers. */
    boolean anyMatch(Run run, Predicate<Header> test) {
        if (this == MESSAGE) {
            return test.test(name -> run.header().all(run, name));
        }
        MimeParts parts = run.parts();
        return parts.numbers(this == PART_AND_DESCENDANTS)
                .anyMatch(part -> test.test(name -> parts.fields(part, name)));
    }

    /** The header of the message or of a part. */
    @FunctionalInterface
    interface Header {
        /** The fields with this name, ignoring case. */
        List<HeaderField> all(String name);
    }
}
