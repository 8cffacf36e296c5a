package io.culver.standalone.command;

import io.culver.standalone.administration.MessageCount;
import java.io.PrintWriter;

/** Prints now and then how many messages of an account were read. */
final class MoveProgress extends MessageCount {
    private final String account;
    private final ProgressLines lines;

    MoveProgress(String account, PrintWriter out) {
        this.account = account;
        lines = new ProgressLines(out);
    }

    @Override
    protected void counted(long messages) {
        lines.print("%s: %d messages".formatted(account, messages));
    }
}
