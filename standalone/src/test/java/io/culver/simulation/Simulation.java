package io.culver.simulation;

import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.MailException;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.simulation.disk.SharedStore;
import io.culver.simulation.disk.StoreLink;
import io.culver.simulation.disk.StoreOverNetwork;
import io.culver.simulation.mail.AuditClient;
import io.culver.simulation.mail.MailClient;
import io.culver.simulation.mail.SimulationContext;
import io.culver.simulation.mail.Verifier;
import io.culver.simulation.net.MessageTampering;
import io.culver.simulation.net.Network;
import io.culver.simulation.net.NetworkView;
import io.culver.simulation.net.SimulatedChannelBuilder;
import io.culver.simulation.time.ExternalWakeupException;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import io.grpc.ClientInterceptors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run of the simulation, determined by its seed. */
final class Simulation implements SimulationContext {
    static final int NODES = 3;
    private static final int ATTEMPTS = 5;
    private static final int FRONT_ENDS = 2;
    private static final int CLIENTS = 5;
    private static final int COMMANDS = 30;
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(30);

    /** Shorter than the interval at which nodes check for unannounced changes. */
    private static final Duration NOTIFICATION_TIME = Duration.ofSeconds(10);

    private static final Duration TICK = Duration.ofMillis(500);

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final SharedStore sharedStore = new SharedStore();
    private final Verifier verifier;
    private final NodeSettings settings;
    private final SimulatedProcess clientProcess;

    /** Runs the front end of the auditor. */
    private final SimulatedProcess auditorProcess;

    private final Network network;
    private final Defect defect;
    private final List<Optional<SimulatedMailboxNode>> nodes = new ArrayList<>();
    private final List<FrontEnd> frontEnds = new ArrayList<>();

    /** How each node, then each front end, sees the network. */
    private final List<NetworkView> networkViews =
            Stream.generate(() -> new NetworkView(NODES)).limit(NODES + FRONT_ENDS).toList();

    private final List<SimulatedMailboxNode> allNodes = new ArrayList<>();
    private FaultRates faultRates = FaultRates.CALM;
    private int readyClients;
    private int waitingClients;
    private int finishedClients;
    private boolean isCalm;
    private boolean isQuiet;

    /**
     * The result of a run.
     *
     * @param violations empty if the run succeeded
     */
    record Outcome(
            long seed,
            long trace,
            int requestedChanges,
            long acknowledged,
            int logEntries,
            int outlined,
            int checks,
            long steps,
            List<String> violations,
            String eventLog) {
        /** Whether the run was disturbed from outside, so that its result is meaningless. */
        boolean isDisturbed() {
            return violations.stream()
                    .anyMatch(it -> it.contains(ExternalWakeupException.class.getName()));
        }
    }

    private Simulation(long seed, boolean keepsLog, Defect defect) {
        this.defect = defect;
        scheduler = new Scheduler(seed, keepsLog);
        random = scheduler.random();
        clientProcess = scheduler.process("clients");
        auditorProcess = scheduler.process("auditor");
        network = new Network(scheduler, () -> faultRates);
        settings = NodeSettings.random(random, seed % 3 == 0);
        verifier = new Verifier(sharedStore::headSeq, settings.modelQuota());
    }

    static Outcome run(long seed, boolean keepsLog, Defect defect) {
        Outcome outcome = runOnce(seed, keepsLog, defect);
        for (int i = 1; i < ATTEMPTS && outcome.isDisturbed(); i++) {
            outcome = runOnce(seed, keepsLog, defect);
        }
        return outcome;
    }

    private static Outcome runOnce(long seed, boolean keepsLog, Defect defect) {
        Simulation simulation = new Simulation(seed, keepsLog, defect);
        List<String> violations = new ArrayList<>();
        try (LoggedErrors loggedErrors = new LoggedErrors()) {
            simulation.run();
            violations.addAll(loggedErrors.errors());
            violations.addAll(simulation.verifier.verify(simulation.sharedStore.archive()));
        } catch (AssertionError | MailException failure) {
            violations.add(describe(failure));
        } finally {
            simulation.end();
        }
        return new Outcome(
                seed,
                simulation.scheduler.trace(),
                simulation.verifier.operations(),
                simulation.verifier.acknowledged(),
                simulation.sharedStore.archive().size(),
                simulation.sharedStore.outlined(),
                simulation.verifier.checked(),
                simulation.scheduler.steps(),
                violations,
                simulation.scheduler.eventLog());
    }

    private static String describe(Throwable failure) {
        StringBuilder text = new StringBuilder();
        for (Throwable it = failure; it != null; it = it.getCause()) {
            text.append(it).append('\n');
            for (StackTraceElement line : it.getStackTrace()) {
                if (text.length() < 6_000 && line.getClassName().startsWith("io.")) {
                    text.append("    at ").append(line).append('\n');
                }
            }
        }
        return text.toString();
    }

    private void run() {
        sharedStore.store().accountLog().create(AcceptAnyPassword.ACCOUNT, Head.EMPTY);
        scheduler.log(settings::toString);
        sharedStore.onAppend(seq -> scheduler.log(() -> "log head is %s".formatted(seq)));
        for (int i = 0; i < FRONT_ENDS; i++) {
            frontEnds.add(newFrontEnd(i));
        }
        for (int i = 0; i < NODES; i++) {
            nodes.add(Optional.of(newNode(i)));
        }
        scheduler.process("scenario").spawn(this::runScenario);
        scheduler.run();
    }

    private FrontEnd newFrontEnd(int index) {
        SimulatedProcess process = scheduler.process("front end " + index);
        return new FrontEnd(
                scheduler, process, nodesSeenBy(process, networkViews.get(NODES + index)));
    }

    /** Connects a process to the nodes as in production. */
    private Nodes nodesSeenBy(SimulatedProcess process, NetworkView view) {
        var builder = new SimulatedChannelBuilder(network, process, view);
        Ring ring = Nodes.ring(builder);
        var tampering =
                new MessageTampering(
                        it -> defect.request().apply(scheduler, it),
                        it -> defect.response().apply(scheduler, it));
        return Nodes.of(ClientInterceptors.intercept(builder.open(), tampering), ring);
    }

    private SimulatedMailboxNode newNode(int place) {
        SimulatedProcess process = scheduler.process("node " + place);
        StoreLink link = new StoreLink(scheduler, () -> faultRates);
        Store store = defect.store().apply(scheduler, StoreOverNetwork.of(sharedStore, link));
        var peers =
                new PeerNodes(
                        nodesSeenBy(process, networkViews.get(place)),
                        Network.name(place)::equals,
                        process.threads());
        SimulatedMailboxNode node =
                new SimulatedMailboxNode(scheduler, process, link, store, peers, settings);
        node.checkForChangesRegularly(scheduler, () -> isQuiet);
        if (settings.evicts()) {
            node.evictRegularly(scheduler, () -> isQuiet);
        }
        network.add(new Network.Service(process, node.channel(), place));
        allNodes.add(node);
        scheduler.log(() -> "node %s starts".formatted(place));
        return node;
    }

    private void runScenario() {
        NetworkView view = new NetworkView(NODES);
        Nodes auditors = nodesSeenBy(auditorProcess, view);
        AuditClient auditor =
                new AuditClient(this, new FrontEnd(scheduler, auditorProcess, auditors));
        auditor.begin();
        faultRates = FaultRates.random(random);
        scheduler.log(() -> "%s".formatted(faultRates));
        for (int i = 0; i < CLIENTS; i++) {
            MailClient client = new MailClient(this, "client-" + i, COMMANDS);
            clientProcess.spawn(() -> {
                client.run();
                finishedClients++;
            });
        }
        RestoreOperator operator = new RestoreOperator(this, sharedStore, settings);
        clientProcess.spawn(() -> operator.run(() -> readyClients == CLIENTS));
        FaultInjector faultInjector = new FaultInjector(this);
        faultInjector.run(() -> readyClients == CLIENTS);
        faultRates = FaultRates.CALM;
        scheduler.log(() -> "faults end");
        faultInjector.heal();
        scheduler.sleep(RECOVERY_TIME);
        isCalm = true;
        await(() -> waitingClients == CLIENTS);
        int home = Network.place(auditors.ring().nodeOf(AcceptAnyPassword.ACCOUNT).orElseThrow());
        List<Integer> others = IntStream.range(0, NODES).filter(it -> it != home).boxed().toList();
        // The home does not hear of the change, and must read it when it is asked.
        view.list(others);
        others.forEach(it -> networkViews.get(it).to(home).cut());
        auditor.readOwnChange(() -> view.list(List.of(home)));
        others.forEach(it -> networkViews.get(it).to(home).heal());
        if (random.nextBoolean()) {
            network.breakStreams();
        } else {
            faultInjector.stop(home);
        }
        // The auditor's changes now go through another node, which must notify the former one.
        view.list(others);
        auditor.changeInbox();
        scheduler.sleep(NOTIFICATION_TIME);
        isQuiet = true;
        await(() -> finishedClients == CLIENTS);
        faultInjector.replaceAllNodes();
        auditor.audit();
        var history = new HistoryChecker(this, sharedStore, settings);
        history.checkRetainedHistory();
        operator.undelete();
        // Front ends check their grants every ten seconds, which is too often for the weeks that
        // pass now.
        frontEnds.forEach(it -> it.process().kill());
        auditorProcess.pause();
        history.checkDeletion(faultInjector, it -> faultRates = it);
        auditorProcess.resume();
        auditor.audit();
        scheduler.stop();
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            scheduler.sleep(TICK);
        }
    }

    private void end() {
        allNodes.forEach(SimulatedMailboxNode::close);
        frontEnds.forEach(it -> it.process().kill());
        auditorProcess.kill();
    }

    List<Optional<SimulatedMailboxNode>> nodes() {
        return nodes;
    }

    List<NetworkView> networkViews() {
        return networkViews;
    }

    Network network() {
        return network;
    }

    void startNode(int place) {
        nodes.set(place, Optional.of(newNode(place)));
    }

    void replaceFrontEnd(int index) {
        FrontEnd old = frontEnds.get(index);
        old.process().kill();
        network.lose(old.process());
        old.disconnectAll();
        frontEnds.set(index, newFrontEnd(index));
    }

    FrontEnd frontEnd(int index) {
        return frontEnds.get(index);
    }

    int frontEndCount() {
        return frontEnds.size();
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public Verifier verifier() {
        return verifier;
    }

    @Override
    public SimulatedProcess clients() {
        return clientProcess;
    }

    @Override
    public Optional<FrontEnd> frontEnd() {
        return Optional.of(frontEnds.get(random.nextInt(frontEnds.size())));
    }

    @Override
    public int keptEntries() {
        return settings.bounds().keptEntries();
    }

    @Override
    public boolean isCalm() {
        return isCalm;
    }

    @Override
    public void commandsFinished() {
        readyClients++;
    }

    @Override
    public void setWaiting(boolean isWaiting) {
        waitingClients += isWaiting ? 1 : -1;
    }

    @Override
    public boolean isQuiet() {
        return isQuiet;
    }
}
