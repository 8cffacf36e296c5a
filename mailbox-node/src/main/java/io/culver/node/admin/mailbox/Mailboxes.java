package io.culver.node.admin.mailbox;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.node.frame.api.Call;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mailboxes of one account, for one operation. */
final class Mailboxes {
    private final AccountOwner owner;

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    Mailboxes(Call<MailboxTopic> on, LoginName account) {
        owner = on.topic().owners().owner(on.accounts().find(account));
    }

    AccountId account() {
        return owner.account();
    }

    AccountState current() {
        return owner.current();
    }

    void change(Request request) {
        owner.executeAll(List.of(request));
    }

    void annotate(MailboxName mailbox, AnnotationName name, String value) {
        Octets octets = Octets.ofAscii(value);
        change(new Request.SetMetadata(Optional.of(mailbox), Map.of(name, Optional.of(octets))));
    }

    /**
     * Makes a change in one commit with the subscriptions that follow it, as far as those fit. Does
     * without subscriptions for which the account has no room.
     */
    void change(Request request, List<Request> subscriptions) {
        Deque<Request> rest = new ArrayDeque<>();
        owner.executeTogether(
                "mailbox",
                commit -> {
                    commit.add(request);
                    rest.clear();
                    rest.addAll(subscriptions);
                    addWhileRoom(rest, commit);
                });
        unlessLimited(() -> owner.executeAll(List.copyOf(rest)));
    }

    private static void addWhileRoom(Deque<Request> requests, OpenCommit commit) {
        try {
            while (!requests.isEmpty()) {
                unlessLimited(() -> commit.add(requests.getFirst()));
                requests.removeFirst();
            }
        } catch (OpenCommit.Full _) { // the next commits take the rest
        }
    }

    private static void unlessLimited(Runnable step) {
        try {
            step.run();
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.LIMIT);
        }
    }
}
