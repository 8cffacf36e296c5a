package io.culver.simulation;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.simulation.disk.SharedStore;
import io.culver.simulation.mail.ModelQuota;
import io.culver.simulation.mail.Restoration;
import io.culver.simulation.mail.Verifier;
import io.culver.simulation.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** An operator who restores mail from the history while users work. */
final class RestoreOperator {
    private static final int RESTORES_MAX = 2;
    private static final Duration PAUSE = Duration.ofSeconds(40);

    /** Restoring takes time, during which the retention period moves on. */
    private static final Duration RESTORING_TIME = Duration.ofSeconds(10);

    private final Simulation simulation;
    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final Verifier verifier;
    private final SharedStore disk;
    private final NodeSettings settings;
    private int folders;

    RestoreOperator(Simulation simulation, SharedStore disk, NodeSettings settings) {
        this.simulation = simulation;
        this.scheduler = simulation.scheduler();
        this.random = scheduler.random();
        this.verifier = simulation.verifier();
        this.disk = disk;
        this.settings = settings;
    }

    /**
     * A change that is the only one at its time.
     *
     * @param until the time until which the state after this change is certainly retained
     */
    private record Moment(long seq, Instant time, Instant until) {}

    /** Restores mail while faults occur. */
    void run(BooleanSupplier isOver) {
        for (int i = random.nextInt(RESTORES_MAX + 1); i > 0 && !isOver.getAsBoolean(); i--) {
            scheduler.sleep(scheduler.randomTime(PAUSE));
            simulation
                    .nodes()
                    .get(random.nextInt(Simulation.NODES))
                    .ifPresent(this::restoreAnything);
        }
    }

    /** Restores deleted mail, without faults and other clients. */
    void undelete() {
        SimulatedMailboxNode node =
                simulation.nodes().get(random.nextInt(Simulation.NODES)).orElseThrow();
        moment().ifPresent(it -> {
            String into = folder();
            perform(
                    node,
                    it.until,
                    verifier.undeleting(it.seq, into),
                    "undelete since %s into %s".formatted(it.seq, into),
                    past ->
                            past.undelete(
                                    AcceptAnyPassword.ACCOUNT,
                                    new RestoreMail.DeletedMessageFilter(
                                            Optional.empty(),
                                            Optional.of(it.time),
                                            Optional.empty(),
                                            Optional.empty()),
                                    new MailboxName(into),
                                    RecoveryRun.QUIET));
        });
    }

    /** Restores mail in a thread of the node, which may crash meanwhile. */
    private void restoreAnything(SimulatedMailboxNode node) {
        moment().ifPresent(it -> {
            String into = folder();
            boolean isAll = random.nextBoolean();
            Optional<String> mailbox = isAll ? Optional.empty() : Optional.of("INBOX");
            Restoration restoration = verifier.restoring(it.seq, mailbox, into);
            node.process()
                    .spawn(() ->
                            perform(
                                    node,
                                    it.until,
                                    restoration,
                                    "restore %s of %s into %s".formatted(mailbox, it.seq, into),
                                    past ->
                                            past.restore(
                                                    AcceptAnyPassword.ACCOUNT,
                                                    it.time,
                                                    mailbox.map(MailboxName::new),
                                                    new MailboxName(into),
                                                    RecoveryRun.QUIET)));
        });
    }

    private String folder() {
        return "restored-" + ++folders;
    }

    /** Returns a random change whose state is retained for {@link #RESTORING_TIME} at least. */
    private Optional<Moment> moment() {
        List<Instant> times =
                disk.archive().stream()
                        .map(it -> EntryCodec.decode(it.entry()).entry().time())
                        .toList();
        Instant until = scheduler.clock().instant().plus(RESTORING_TIME);
        Instant oldest = until.minus(settings.retention());
        List<Moment> moments =
                IntStream.range(1, times.size() - 1)
                        .filter(i -> times.get(i - 1).isBefore(times.get(i)))
                        .filter(i -> times.get(i).isBefore(times.get(i + 1)))
                        .filter(i -> times.get(i).isAfter(oldest))
                        .mapToObj(i -> new Moment(i + 1, times.get(i), until))
                        .toList();
        return moments.isEmpty()
                ? Optional.empty()
                : Optional.of(moments.get(random.nextInt(moments.size())));
    }

    /** Runs the operation, and checks that a refusal is justified. */
    private void perform(
            SimulatedMailboxNode node,
            Instant until,
            Restoration restoration,
            String what,
            Consumer<RestoreMail> work) {
        scheduler.log(() -> what);
        try {
            work.accept(node.pastMail(restoration.ids(random)));
            verifier.ended(restoration, true);
        } catch (MailException refusal) {
            scheduler.log(() -> "failed: %s: %s".formatted(what, refusal));
            switch (refusal.error()) {
                case UNAVAILABLE, OUTCOME_UNKNOWN -> {} // the outcome is unknown
                case OVER_QUOTA -> refused(restoration, what, isBounded());
                case NO_SUCH_MAILBOX -> refused(restoration, what, what.contains("INBOX"));
                case CANNOT ->
                        refused(restoration, what, scheduler.clock().instant().isAfter(until));
                default -> refused(restoration, what + refusal, false);
            }
        }
    }

    private boolean isBounded() {
        ModelQuota modelQuota = settings.modelQuota();
        return modelQuota.messages() < ModelQuota.UNLIMITED
                || modelQuota.octets() < ModelQuota.UNLIMITED
                || modelQuota.mailboxes() < ModelQuota.UNLIMITED;
    }

    private void refused(Restoration restoration, String what, boolean isRight) {
        verifier.ended(restoration, false);
        if (!isRight) {
            verifier.violated("unexpected refusal: " + what);
        }
    }
}
