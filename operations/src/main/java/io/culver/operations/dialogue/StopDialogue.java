package io.culver.operations.dialogue;

import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.proto.dialogue.DialogueRule;
import io.culver.proto.dialogue.DialogueTarget;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(name = "dialogue stop", right = Right.SYSTEM, text = "Ends the logging of a dialogue.")
public record StopDialogue(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(
                        option = "--address",
                        label = "ADDRESS",
                        text = "Instead of an account: an IP address, or a network.")
                Optional<Network> address)
        implements Operation<StopDialogue.Stopped> {
    public StopDialogue {
        DialogueChoice.check(account, address);
    }

    /** Whether it was logged, and the number of front ends and nodes that did not respond. */
    public record Stopped(boolean wasLogged, int silentProcesses) {}

    @Override
    public Audit audit() {
        return choice().audit("stop-dialogue");
    }

    private DialogueChoice choice() {
        return new DialogueChoice(account, address);
    }

    /** Prefers a listed name: its account may have been deleted or renamed since. */
    @Override
    public Stopped run(Services on) {
        DialogueTarget target =
                on.get(DialogueFollowers.class).rules().current().stream()
                        .map(DialogueRule::target)
                        .filter(it ->
                                it instanceof DialogueTarget.OfAccount listed
                                        && account.equals(Optional.of(listed.login())))
                        .findFirst()
                        .orElseGet(() -> choice().find(on));
        return new Stopped(
                on.get(DialogueFollowers.class).rules().stop(target),
                on.get(DialogueFollowers.class).awaitAll());
    }

    @Override
    public void print(Stopped stopped, Output out) {
        out.line(
                "dialogue of %s %s logged",
                choice().value(), stopped.wasLogged() ? "is no longer" : "was not");
        DialogueChoice.printSilent(stopped.silentProcesses(), out);
    }
}
