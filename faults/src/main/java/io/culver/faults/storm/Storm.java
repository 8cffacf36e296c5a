package io.culver.faults.storm;

import io.culver.faults.history.Event;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Load from many clients, followed by a final phase without changes: every client catches up, and a
 * new one lists all messages. The accounts must exist, each with an INBOX.
 */
public final class Storm {
    private static final int ATTEMPTS = 600;
    private static final Duration RETRY = Duration.ofMillis(100);

    /** The number of the session that creates mailboxes and counts messages. */
    private static final int KEEPER = 99;

    private final StormSetting setting;
    private final StormClock clock;
    private final Consumer<Event> history;
    private final List<UserState> users = new ArrayList<>();
    private final List<StormClient> devices = new ArrayList<>();
    private final List<InetSocketAddress> jmap = new ArrayList<>();
    private final AtomicLong begun = new AtomicLong();
    private volatile boolean isOver;
    private volatile boolean isExtended;

    /** A step that a session repeats until it succeeds. */
    private interface Step {
        void take() throws ConnectionLostException;
    }

    /**
     * @param history receives events from many threads
     */
    public Storm(StormSetting setting, StormClock clock, Consumer<Event> history) {
        this.setting = setting;
        this.clock = clock;
        this.history = history;
    }

    /** Gives each user a JMAP client at these ports, if there are any. */
    public void addJmap(List<InetSocketAddress> ports) {
        jmap.addAll(ports);
    }

    /** Stops the load: no session begins another operation. */
    public void end() {
        isOver = true;
    }

    /** While this is set, the load continues past its duration. */
    public void setExtended(boolean isExtended) {
        this.isExtended = isExtended;
    }

    /** Whether the load has stopped, or is about to. */
    public boolean isOver() {
        return isOver;
    }

    /** Runs between the load and the final phase. */
    public interface Interlude {
        void run() throws InterruptedException;
    }

    /**
     * Runs until the operations or the time are used up or {@link #end} is called, then waits and
     * runs the final phase.
     */
    public void run(Interlude interlude) throws InterruptedException {
        var random = new SplittableRandom(setting.seed());
        for (int i = 0; i < setting.users(); i++) {
            var user = new UserState(StormSetting.user(i));
            users.add(user);
            for (int j = 0; j < setting.sessions(); j++) {
                var session =
                        new StormSession(
                                setting, user, j, ClientCapabilities.of(j), clock, history);
                devices.add(new StormClient(setting, user, session, random.split()));
            }
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            all(threads, users, this::prepare);
            long end = System.nanoTime() + setting.duration().toNanos();
            List<JmapStormClient> others =
                    users.stream()
                            .filter(_ -> !jmap.isEmpty())
                            .map(it ->
                                    new JmapStormClient(
                                            setting, jmap, it, clock, history, random.split()))
                            .toList();
            List<Work<BooleanSupplier>> load = new ArrayList<>();
            devices.forEach(it -> load.add(it::run));
            others.forEach(it -> load.add(it::run));
            all(threads, load, it -> it.on(() -> mayContinue(end)));
            end();
            interlude.run();
            TimeUnit.NANOSECONDS.sleep(setting.settling().toNanos());
            all(threads, devices, this::converge);
            all(threads, users, this::count);
            all(threads, others, it -> retry(it::read));
        }
    }

    private boolean mayContinue(long end) {
        return !isOver
                && (isExtended || System.nanoTime() < end)
                && begun.incrementAndGet() <= setting.operations();
    }

    private interface Work<T> {
        void on(T item) throws InterruptedException;
    }

    private static <T> void all(ExecutorService threads, List<T> items, Work<T> work)
            throws InterruptedException {
        List<Future<?>> running = new ArrayList<>();
        for (T item : items) {
            running.add(
                    threads.submit(() -> {
                        work.on(item);
                        return item;
                    }));
        }
        for (Future<?> one : running) {
            try {
                one.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a session of the storm failed", e.getCause());
            }
        }
    }

    private static void retry(Step step) throws InterruptedException {
        for (int i = 0; i < ATTEMPTS; i++) {
            try {
                step.take();
                return;
            } catch (ConnectionLostException e) {
                TimeUnit.NANOSECONDS.sleep(RETRY.toNanos());
            }
        }
        throw new IllegalStateException("the server is still unavailable");
    }

    private StormSession keeper(UserState user) {
        return new StormSession(
                setting, user, KEEPER, ClientCapabilities.CONDSTORE, clock, history);
    }

    private void prepare(UserState user) throws InterruptedException {
        StormSession keeper = keeper(user);
        retry(() -> {
            keeper.logIn();
            for (String mailbox : user.mailboxes()) {
                if (!mailbox.equals("INBOX")) {
                    keeper.change(Verb.CREATE, mailbox);
                }
            }
        });
        keeper.disconnect();
    }

    /** Brings a session up to date, and fetches the messages that it does not know yet. */
    private void converge(StormClient device) throws InterruptedException {
        retry(() -> {
            device.connect();
            device.session().noop();
            device.session().learn();
            device.session().noop(StormCommand.QUIET);
        });
        device.session().disconnect();
    }

    /**
     * Reads all mailboxes by a new session of each user, without the storm's load. For a copy of
     * the service, such as a restored backup.
     *
     * @param number names these sessions, from 1
     */
    public static List<Event> readAll(StormSetting setting, int number)
            throws InterruptedException {
        Queue<Event> events = new ConcurrentLinkedQueue<>();
        var clock = new StormClock();
        for (int i = 0; i < setting.users(); i++) {
            var user = new UserState(StormSetting.user(i));
            var reader =
                    new StormSession(
                            setting,
                            user,
                            KEEPER + number,
                            ClientCapabilities.CONDSTORE,
                            clock,
                            events::add);
            retry(() -> {
                reader.logIn();
                for (String mailbox : user.mailboxes()) {
                    reader.sync(mailbox);
                    reader.learn();
                }
                reader.list();
            });
            reader.disconnect();
        }
        return List.copyOf(events);
    }

    /** Lists and counts the messages of all mailboxes. */
    private void count(UserState user) throws InterruptedException {
        StormSession keeper = keeper(user);
        retry(() -> {
            keeper.logIn();
            for (String mailbox : user.mailboxes()) {
                keeper.sync(mailbox, StormCommand.QUIET);
                keeper.learn();
                keeper.status(mailbox, StormCommand.QUIET);
            }
            keeper.list();
        });
        keeper.disconnect();
    }
}
