package io.culver.node.feature.spam;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import java.util.Locale;
import java.util.Optional;

/** What a user has said about a message by moving it. */
public enum Verdict {
    SPAM,
    HAM;

    /** As filters write it: {@code spam} or {@code ham}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The verdict of a change; absent if it teaches nothing. A copy counts like a move, as many
     * programs move by COPY, STORE and EXPUNGE. APPEND alone does not: that is how mail is
     * migrated.
     */
    static Optional<Verdict> of(AccountState before, Change change, Origin origin) {
        return copyIn(change).filter(_ -> isPerson(origin)).flatMap(it -> of(before, it));
    }

    static Optional<Change.MessagesCopied> copyIn(Change change) {
        if (change instanceof Change.MessagesMoved move) {
            return Optional.of(move.asCopied());
        }
        return change instanceof Change.MessagesCopied copy ? Optional.of(copy) : Optional.empty();
    }

    /**
     * Front ends of the first version name no session. An import copies mail with several labels.
     */
    private static boolean isPerson(Origin origin) {
        return switch (origin) {
            case Origin.Login _, Origin.Unknown _ -> true;
            case Origin.Delivery _, Origin.Filter _, Origin.Operator _ -> false;
        };
    }

    private static Optional<Verdict> of(AccountState before, Change.MessagesCopied copy) {

        Optional<SpecialUse> from =
                DiscardedMail.kindOf(before, before.requireMailbox(copy.source()));
        Optional<SpecialUse> to =
                DiscardedMail.kindOf(before, before.requireMailbox(copy.target()));
        return between(from, to);
    }

    /** Of a move between mailboxes of these kinds. */
    static Optional<Verdict> between(Optional<SpecialUse> from, Optional<SpecialUse> to) {
        Optional<SpecialUse> junk = Optional.of(SpecialUse.JUNK);
        if (from.equals(junk)) {
            return to.isEmpty() ? Optional.of(HAM) : Optional.empty();
        }
        return to.equals(junk) ? Optional.of(SPAM) : Optional.empty();
    }
}
