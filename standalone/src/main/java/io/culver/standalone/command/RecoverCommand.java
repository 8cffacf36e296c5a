package io.culver.standalone.command;

import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code culver recover}. */
@Command(
        name = "recover",
        description = {
            "Says why a damaged embedded store does not start, and what starting would lose.",
            "Changes nothing without --accept-loss; the exit code is 1 while a decision is needed."
        })
public final class RecoverCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "${env:CULVER_DATA:-data}",
            description = "The data directory of the service (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("data");

    @Option(
            names = "--accept-loss",
            description = "Lets the next start go on without the changes behind the damage.")
    private boolean acceptsLoss;

    @Override
    public Integer call() throws IOException {
        Path store = data.resolve("store");
        if (Files.notExists(store)) {
            throw new UnusableStoreException(data + " has no embedded store: give --data");
        }
        Optional<String> damage = EmbeddedStore.damage(store);
        PrintWriter out = spec.commandLine().getOut();
        out.println(damage.orElse("there is nothing to decide: start Culver"));
        if (damage.isPresent() && acceptsLoss) {
            EmbeddedStore.acceptLoss(store);
            out.println("the loss is accepted: start Culver, then verify all accounts");
        } else if (damage.isPresent()) {
            out.println("to start without them, run this again with --accept-loss");
        }
        out.flush();
        return damage.isPresent() && !acceptsLoss ? 1 : 0;
    }
}
