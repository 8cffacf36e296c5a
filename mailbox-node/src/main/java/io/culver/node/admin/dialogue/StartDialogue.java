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
import io.culver.proto.dialogue.DialogueLimits;
import io.culver.proto.dialogue.DialogueRule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}, or {@code LIMIT} if too many dialogues are logged. */
@Description(
        name = "dialogue start",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Makes all front ends log what the clients of an account, or at an address, send and get.",
            "Covers IMAP, POP3, LMTP and ManageSieve. Passwords and tokens are never logged."
        })
public record StartDialogue(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(
                        option = "--address",
                        label = "ADDRESS",
                        text = "Instead of an account: an IP address, or a network.")
                Optional<Network> address,
        @Argument(
                        option = "--minutes",
                        label = "N",
                        text = "When logging ends by itself (default: 60; at most 1440).")
                Optional<Integer> minutes,
        @Argument(
                        option = "--texts",
                        text = "Also logs the texts of messages, scripts and searches.")
                boolean texts)
        implements Operation<DialogueTopic, StartDialogue.Started> {
    private static final int MINUTES = 60;

    public StartDialogue {
        DialogueChoice.check(account, address);
        long most = DialogueLimits.LONGEST.toMinutes();
        if (minutes.filter(it -> it < 1 || it > most).isPresent()) {
            throw new IllegalArgumentException(
                    "--minutes is " + minutes.get() + ": give 1 to " + most);
        }
    }

    /** When logging ends, and the number of front ends and nodes that did not respond. */
    public record Started(Instant end, int silentProcesses) {}

    @Override
    public Audit audit() {
        return choice().audit(texts ? "start-dialogue-with-texts" : "start-dialogue");
    }

    private DialogueChoice choice() {
        return new DialogueChoice(account, address);
    }

    @Override
    public Started run(Call<DialogueTopic> on) {
        Duration time = Duration.ofMinutes(minutes.orElse(MINUTES));
        DialogueRule rule = on.topic().dialogues().rules().start(choice().find(on), texts, time);
        return new Started(
                rule.end().truncatedTo(ChronoUnit.SECONDS), on.topic().dialogues().awaitAll());
    }

    @Override
    public void print(Started started, Output out) {
        out.line(
                "dialogue of %s is in the front ends' logs until %s",
                choice().value(), started.end());
        DialogueChoice.printSilent(started.silentProcesses(), out);
    }
}
