package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.RescueMark;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.frame.api.RecordJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Changes an account together with its {@link Mark}, so that each step happens once. A preview
 * writes nothing. For one thread.
 */
final class MarkedLog {
    private final Rescue rescue;
    private final AccountId account;
    private final AnnotationName name;
    private Mark mark;

    MarkedLog(Rescue rescue, AccountId account, Fork fork) {
        this.rescue = rescue;
        this.account = account;
        name = RescueMark.of(rescue.term(), fork.seq());
        mark = markIn(fork.now());
    }

    private Mark markIn(AccountState state) {
        return Optional.ofNullable(state.annotations().values().get(name))
                .map(Octets::utf8)
                .map(it -> RecordJson.readResult(Mark.class, it))
                .orElse(Mark.NONE);
    }

    AccountId account() {
        return account;
    }

    Mark mark() {
        return mark;
    }

    AccountState current() {
        return rescue.node().owners().owner(account).current();
    }

    /** Fails with {@code UNAVAILABLE} if another rescue has got further. */
    void commit(Mark next, Consumer<OpenCommit> steps) {
        Mark expected = mark;
        Octets value = Octets.ofUtf8(RecordJson.write(next));
        var marking = new Request.SetMetadata(Optional.empty(), Map.of(name, Optional.of(value)));
        Consumer<OpenCommit> plan =
                commit -> {
                    requireUnchanged(markIn(commit.state()).equals(expected));
                    steps.accept(commit);
                    if (!next.equals(expected)) {
                        commit.addRescued(marking);
                    }
                };
        if (!rescue.isPreview()) {
            rescue.node()
                    .owners()
                    .owner(account)
                    .executeAll(List.of(new Request.Planned("rescue", plan)));
        }
        mark = next;
    }

    static void requireUnchanged(boolean is) {
        if (!is) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "It was changed during its rescue: run the command again");
        }
    }
}
