package io.culver.mailbox.domain;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.model.SpecialUseNames;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says which mailboxes hold discarded mail: Trash, Junk, and those below them. Only one mailbox has
 * each special use, but old accounts have a trash of each program, so well-known names count, too.
 * RFC 6154 §2
 */
public final class DiscardedMail {
    private DiscardedMail() {}

    /**
     * {@code TRASH} or {@code JUNK}; absent for other mailboxes. A mailbox without a special use or
     * a well-known name counts as the nearest one above it that has either.
     */
    public static Optional<SpecialUse> kindOf(AccountState state, MailboxState mailbox) {
        return discarding(
                roleOf(mailbox).or(() -> mailbox.name().parent().flatMap(it -> kindOf(state, it))));
    }

    /** The same for a mailbox that has this name, or would have. */
    public static Optional<SpecialUse> kindOf(AccountState state, MailboxName name) {
        return nearest(name, it -> useOf(state, it).or(() -> SpecialUseNames.use(it)));
    }

    /** Whether a mailbox of this name is the trash, or would be in it. */
    public static boolean isInTrash(AccountState state, MailboxName name) {
        return kindOf(state, name).equals(Optional.of(SpecialUse.TRASH));
    }

    /**
     * As {@link #kindOf}, by special uses alone. Whatever gives mail up must ask this, as a name is
     * only a guess.
     */
    public static Optional<SpecialUse> declaredKindOf(AccountState state, MailboxName name) {
        return nearest(name, it -> useOf(state, it));
    }

    /** What the mailbox itself counts as. */
    public static Optional<SpecialUse> roleOf(MailboxState mailbox) {
        return mailbox.use().or(() -> SpecialUseNames.use(mailbox.name()));
    }

    private static Optional<SpecialUse> useOf(AccountState state, MailboxName name) {
        return state.mailbox(name).flatMap(MailboxState::use);
    }

    private static Optional<SpecialUse> nearest(
            MailboxName name, Function<MailboxName, Optional<SpecialUse>> uses) {
        Optional<SpecialUse> use = Optional.empty();
        for (var next = Optional.of(name);
                use.isEmpty() && next.isPresent();
                next = next.get().parent()) {
            use = uses.apply(next.get());
        }
        return discarding(use);
    }

    private static Optional<SpecialUse> discarding(Optional<SpecialUse> use) {
        return use.filter(it -> it == SpecialUse.TRASH || it == SpecialUse.JUNK);
    }
}
