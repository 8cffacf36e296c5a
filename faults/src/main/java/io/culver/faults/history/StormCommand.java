package io.culver.faults.history;

import java.util.List;

/**
 * A command as a storm client chose it.
 *
 * @param mailbox the mailbox that the command names, or else the selected one; may be empty
 * @param target the second mailbox that the command names
 * @param isByNumber whether messages are named by message numbers instead of UIDs
 * @param uids the messages that the command names; for SEARCH, all that the session knows
 * @param modSeq UNCHANGEDSINCE, or the mod-sequence given to QRESYNC; 0 if there is none
 * @param words further arguments, such as flags or a search text; each {@link Verb} defines its own
 */
public record StormCommand(
        Verb verb,
        String mailbox,
        String target,
        boolean isByNumber,
        List<Long> uids,
        long modSeq,
        List<String> words) {

    /** Marks a command of the final phase, in which nothing changes any more. */
    public static final String QUIET = "quiet";

    /** Marks a SYNC that used SELECT with QRESYNC. */
    public static final String QRESYNC = "qresync";

    /** Marks a FETCH of contents that no session has read yet. */
    public static final String NEWS = "news";

    /** What an email is before its creation and after its destruction. */
    public static final String ABSENT = "absent";

    public StormCommand {
        uids = List.copyOf(uids);
        words = List.copyOf(words);
    }

    public static StormCommand of(Verb verb, String mailbox, String... words) {
        return new StormCommand(verb, mailbox, "", false, List.of(), 0, List.of(words));
    }

    public StormCommand on(List<Long> messages) {
        return new StormCommand(verb, mailbox, target, isByNumber, messages, modSeq, words);
    }

    public StormCommand to(String other) {
        return new StormCommand(verb, mailbox, other, isByNumber, uids, modSeq, words);
    }

    public StormCommand since(long known) {
        return new StormCommand(verb, mailbox, target, isByNumber, uids, known, words);
    }

    public StormCommand byNumber() {
        return new StormCommand(verb, mailbox, target, true, uids, modSeq, words);
    }

    public boolean hasWord(String word) {
        return words.contains(word);
    }
}
