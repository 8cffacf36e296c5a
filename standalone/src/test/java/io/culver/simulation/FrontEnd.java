package io.culver.simulation;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.Imap4Rev1;
import io.culver.imap.base.Imap4Rev2;
import io.culver.imap.base.fetch.FetchItems;
import io.culver.imap.base.search.SearchKeys;
import io.culver.imap.extension.condstore.CondstoreExtension;
import io.culver.imap.extension.enable.EnableExtension;
import io.culver.imap.extension.esearch.EsearchExtension;
import io.culver.imap.extension.idle.IdleExtension;
import io.culver.imap.extension.literal.LiteralExtension;
import io.culver.imap.extension.metadata.MetadataExtension;
import io.culver.imap.extension.move.MoveExtension;
import io.culver.imap.extension.multiappend.MultiappendExtension;
import io.culver.imap.extension.notify.NotifyExtension;
import io.culver.imap.extension.objectid.ObjectIdExtension;
import io.culver.imap.extension.qresync.QresyncExtension;
import io.culver.imap.extension.quota.QuotaExtension;
import io.culver.imap.extension.replace.ReplaceExtension;
import io.culver.imap.extension.statussize.StatusSizeExtension;
import io.culver.imap.grpc.GrpcMailStore;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.session.CommandTimer;
import io.culver.imap.session.SessionContext;
import io.culver.model.OpId;
import io.culver.proto.client.Backoff;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.routing.Nodes;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** One run of a front end process, with the real sessions and the real client of the services. */
public final class FrontEnd {
    private static final Duration DISCONNECTION = Duration.ofSeconds(2);

    private final Scheduler scheduler;
    private final SimulatedProcess process;
    private final SessionContext sessions;

    private final List<Runnable> connections = new ArrayList<>();

    /** For each thread, the receiver of the ids of the operations that it starts. */
    private final Map<Thread, Consumer<OpId>> opIdListeners = new HashMap<>();

    FrontEnd(Scheduler scheduler, SimulatedProcess process, Nodes services) {
        this.scheduler = scheduler;
        this.process = process;
        var meters = new SimpleMeterRegistry();
        var hits = new LimitHits(meters);
        var backoff = new Backoff(scheduler::sleep, scheduler.random(), () -> {});
        // Its clock stands, so no grant is renewed.
        var store =
                new GrpcMailStore(
                        services,
                        this::newOp,
                        backoff,
                        process.threads(),
                        Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                        meters);

        var admission = new AdmissionControl(AdmissionConfig.STANDARD, scheduler.clock(), hits);
        Grammar grammar =
                Grammar.of(
                        List.of(
                                new Imap4Rev1(LoginConfig.STANDARD, store, admission, hits, meters),
                                new FetchItems(),
                                new SearchKeys(),
                                new Imap4Rev2(),
                                new CondstoreExtension(),
                                new EnableExtension(),
                                new EsearchExtension(),
                                new IdleExtension(),
                                new LiteralExtension(true),
                                new MetadataExtension(),
                                new MoveExtension(),
                                new MultiappendExtension(),
                                new NotifyExtension(),
                                new ObjectIdExtension(),
                                new QresyncExtension(),
                                new QuotaExtension(),
                                new ReplaceExtension(),
                                new StatusSizeExtension()));
        sessions =
                new SessionContext(
                        grammar,
                        new CommandTimer(meters, TracerProvider.noop().get("test")),
                        hits,
                        new DialogueRules(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)),
                        false,
                        true);
    }

    private OpId newOp() {
        OpId op = new OpId(new UUID(scheduler.random().nextLong(), scheduler.random().nextLong()));
        Consumer<OpId> opIds = opIdListeners.get(Thread.currentThread());
        if (opIds != null) {
            opIds.accept(op);
        }
        return op;
    }

    public SimulatedProcess process() {
        return process;
    }

    SessionContext sessions() {
        return sessions;
    }

    InetSocketAddress clientAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000);
    }

    void connected(Runnable disconnect) {
        connections.add(disconnect);
    }

    /** Notifies the clients that the process has ended. */
    void disconnectAll() {
        connections.forEach(it -> scheduler.at(scheduler.randomTime(DISCONNECTION), it));
        connections.clear();
    }

    /** Runs one step of a session, and reports the operations that it starts. */
    void runStep(Consumer<OpId> opIds, Runnable step) {
        opIdListeners.put(Thread.currentThread(), opIds);
        try {
            step.run();
        } finally {
            opIdListeners.remove(Thread.currentThread());
        }
    }
}
