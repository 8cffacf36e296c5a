package io.culver.node.admin.dialogue;

import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Output;
import io.culver.proto.dialogue.DialogueTarget;
import java.util.Optional;

/** The arguments that say whose dialogue is meant. Exactly one of them is present. */
record DialogueChoice(Optional<LoginName> account, Optional<Network> address) {
    static void check(Optional<LoginName> account, Optional<Network> address) {
        if (account.isPresent() == address.isPresent()) {
            throw new IllegalArgumentException("give either the name of an account or --address");
        }
    }

    /** The one that is present. */
    Object value() {
        return account.isPresent() ? account.get() : address.orElseThrow();
    }

    Audit audit(String action) {
        return new Audit(action, value().toString(), "", "");
    }

    /** Fails with {@code NO_SUCH_ACCOUNT}. */
    DialogueTarget find(Call<DialogueTopic> on) {
        if (account.isEmpty()) {
            return new DialogueTarget.OfNetwork(address.orElseThrow());
        }
        var entry = on.accounts().names().entry(account.get());
        return new DialogueTarget.OfAccount(entry.account(), entry.login());
    }

    static void printSilent(int processes, Output out) {
        if (processes > 0) {
            out.failure(
                    processes + " front ends or nodes did not respond; they follow when they do");
        }
    }
}
