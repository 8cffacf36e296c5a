package io.culver.perf.scale;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.RunningIdle;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** A mail client that repeats one task, with pauses of a fifth of a second on average. */
final class Device implements AutoCloseable {
    private static final int LONGEST_PAUSE_MILLIS = 400;

    /** What a device does again and again. */
    enum Task {
        LIST("lists 1,000 messages", "FETCH 1:1000 (UID FLAGS RFC822.SIZE ENVELOPE BODYSTRUCTURE)"),
        FLAGS("fetches all flags", "UID FETCH 1:* (FLAGS)"),
        SYNC("downloads 100 messages", "FETCH 1001:1100 (UID FLAGS BODY.PEEK[])"),
        SEARCH("searches for a word", "UID SEARCH TEXT harbour"),
        SORT("sorts the folder", "UID SORT (SUBJECT DATE) UTF-8 ALL"),
        IDLE("leaves IDLE, and looks at the newest message", "FETCH * (UID FLAGS ENVELOPE)");

        final String text;
        private final String command;

        Task(String text, String command) {
            this.text = text;
            this.command = command;
        }
    }

    private final Task task;
    private final ImapClient client;

    Device(Task task, String login, InetSocketAddress frontEnd) {
        this.task = task;
        client = Accounts.selecting(login, frontEnd);
    }

    Task task() {
        return task;
    }

    /** Pauses, does the task once, and returns how long that took without the pause. */
    Duration work() throws InterruptedException {
        RunningIdle idle = task == Task.IDLE ? client.idle() : null;
        Thread.sleep(ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS));
        long begin = System.nanoTime();
        if (idle != null) {
            idle.done().orThrow();
        }
        client.command(task.command).orThrow();
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    @Override
    public void close() {
        client.close();
    }
}
