package io.culver.node.admin.dialogue;

import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.proto.dialogue.DialogueRule;
import io.culver.proto.dialogue.DialogueTarget;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "dialogue stop",
        right = Right.SYSTEM,
        atStandby = true,
        text = "Ends a protocol trace.")
public record StopDialogue(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(
                        option = "--address",
                        label = "ADDRESS",
                        text = "Instead of an account: an IP address, or a network.")
                Optional<Network> address)
        implements Operation<DialogueTopic, StopDialogue.Stopped> {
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
    public Stopped run(Call<DialogueTopic> on) {
        DialogueTarget target =
                on.topic().dialogues().rules().current().stream()
                        .map(DialogueRule::target)
                        .filter(it ->
                                it instanceof DialogueTarget.OfAccount listed
                                        && account.equals(Optional.of(listed.login())))
                        .findFirst()
                        .orElseGet(() -> choice().find(on));
        return new Stopped(
                on.topic().dialogues().rules().stop(target), on.topic().dialogues().awaitAll());
    }

    @Override
    public void print(Stopped stopped, Output out) {
        out.line(
                "dialogue of %s %s logged",
                choice().value(), stopped.wasLogged() ? "is no longer" : "was not");
        DialogueChoice.printSilent(stopped.silentProcesses(), out);
    }
}
