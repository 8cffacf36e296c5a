package io.culver.standalone.command;

import java.io.PrintWriter;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Prints now and then how many messages of an account were read. */
final class MoveProgress implements LongConsumer {
    private final String account;
    private final Consumer<String> lines;

    MoveProgress(String account, PrintWriter out) {
        this(account, new ProgressLines(out)::print);
    }

    MoveProgress(String account, Consumer<String> lines) {
        this.account = account;
        this.lines = lines;
    }

    @Override
    public void accept(long messages) {
        // The line may be the only one, and must not read as the result.
        if (messages > 0) {
            lines.accept("%s: %s messages so far".formatted(account, messages));
        }
    }
}
