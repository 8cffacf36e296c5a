package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.model.MailboxName;
import io.culver.node.feature.takeover.later.Revocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds or creates the mailbox for rescued mail. It has no reader whom that mail lacked at the
 * former primary.
 */
record Targets(Rescue rescue, MarkedLog log, AccountState there) {
    private static final String PRIVATE = "Rescued";

    /**
     * The mailbox that stands for one of the former primary; absent if it would show its mail to
     * others.
     */
    Optional<MailboxState> counterpart(MailboxState former) {
        return log.current()
                .mailbox(former.id())
                // One that has another name there is another mailbox.
                .or(() ->
                        Optional.of(named(former.name()))
                                .filter(it -> there.mailbox(it.id()).isEmpty()))
                .filter(it -> new Readers(rescue, log.account()).areAmong(it.acl(), former.acl()));
    }

    /** A mailbox that only the owner reads, and whose mail does not expire. */
    MailboxState aside() {
        // Ends, as the mailboxes are bounded and a new one at the top inherits nothing.
        for (int number = 1; ; number++) {
            MailboxState mailbox =
                    named(new MailboxName(number == 1 ? PRIVATE : PRIVATE + "-" + number));
            if (Readers.reading(mailbox.acl(), false).isEmpty() && mailbox.use().isEmpty()) {
                return mailbox;
            }
        }
    }

    private MailboxState named(MailboxName name) {
        if (log.current().mailbox(name).isEmpty()) {
            log.commit(log.mark(), commit -> create(commit, name));
        }
        return log.current().requireMailbox(name);
    }

    /** The mailbox and its new parents keep only those inherited rights that they had there. */
    private void create(OpenCommit commit, MailboxName name) {
        AccountState before = commit.state();
        commit.addRescued(new Request.CreateMailbox(name, Optional.empty()));
        commit.addRescued(new Request.Subscribe(name));
        List<Revocation> inherited = new ArrayList<>();
        for (MailboxState created : commit.state().mailboxes()) {
            if (before.mailbox(created.id()).isEmpty()) {
                there.mailbox(created.name())
                        .ifPresent(it -> inherited.addAll(Revocation.between(created, it.acl())));
            }
        }
        // If more are left, the mail is put aside.
        inherited.stream().limit(RescueLimits.PER_COMMIT).forEach(it -> it.addTo(commit));
    }
}
