package io.culver.standalone.command;

import io.culver.standalone.backup.Progress;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Prints what a backup or a restore does. */
final class BackupProgress implements Progress {
    private final PrintWriter out;
    private final ProgressLines lines;

    BackupProgress(PrintWriter out) {
        this.out = out;
        lines = new ProgressLines(out);
    }

    @Override
    public synchronized void step(String line) {
        out.println(line);
        out.flush();
    }

    @Override
    public synchronized void meanwhile(String line) {
        lines.print(line);
    }

    /** The words for a backup that needs a bucket. */
    static String restorableUntil(Instant time) {
        return "its old mail is in the bucket: it can be restored until "
                + time.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The words for what a backup has. */
    static String allBefore(Instant begun) {
        return "every change acknowledged before " + begun.truncatedTo(ChronoUnit.SECONDS);
    }
}
