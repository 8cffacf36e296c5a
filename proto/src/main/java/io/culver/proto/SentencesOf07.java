package io.culver.proto;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.model.Reason;
import io.culver.model.SignOnRefusal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the reason of a refusal by a node of 0.7, which sends only a sentence. This is the only
 * code that reads Culver's own sentences. It goes when 0.7 can no longer be a neighbour.
 */
final class SentencesOf07 {
    private static final Pattern LATE =
            Pattern.compile("the request arrived after its time limit, at (\\S+)");
    private static final Pattern LOCKED_OUT =
            Pattern.compile("since the lock-out: needs max_age=([0-9]+)");
    private static final Pattern UNAPPROVED = Pattern.compile("request ([0-9]+) waits .*");

    private SentencesOf07() {}

    static Reason reason(MailError error, String text) {
        if (error == MailError.OUTCOME_UNKNOWN && text.contains("may or may not")) {
            return new Reason.AfterWrite(byBeginning(MailError.UNAVAILABLE, text));
        }
        Matcher late = LATE.matcher(text);
        if (error == MailError.UNAVAILABLE && late.matches()) {
            return ReasonCodec.decode("late:" + late.group(1));
        }
        Matcher lockedOut = LOCKED_OUT.matcher(text);
        if (error == MailError.AUTHENTICATION_FAILED && lockedOut.find()) {
            return ReasonCodec.decode("locked-out:" + lockedOut.group(1));
        }
        Matcher unapproved = UNAPPROVED.matcher(text);
        if (error == MailError.CANNOT && unapproved.matches()) {
            return ReasonCodec.decode("unapproved:" + unapproved.group(1));
        }
        return byBeginning(error, text);
    }

    /**
     * Causes come first: the sentence for a suspended domain begins as that for a disabled account.
     */
    private static Reason byBeginning(MailError error, String text) {
        return Stream.of(
                        Stream.of(Cause.values()).map(Cause::refusal),
                        Stream.of(Neighbour.values()).map(Neighbour::failure),
                        Stream.of(SignOnRefusal.values()).map(SignOnRefusal::refusal))
                .flatMap(it -> it)
                .filter(it ->
                        it.error() == error && text.startsWith(String.valueOf(it.getMessage())))
                .map(MailException::reason)
                .findFirst()
                .orElse(Reason.NONE);
    }
}
