package io.culver.imap;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.base.HttpLogins;
import io.culver.imap.base.ManageSieveLogin;
import io.culver.imap.base.Pop3Login;
import io.culver.imap.grpc.GrpcMailStore;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.netty.Certificates;
import io.culver.imap.netty.ImapServer;
import io.culver.imap.pop3.Pop3Config;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.session.CommandTimer;
import io.culver.imap.session.SessionContext;
import io.culver.model.OpId;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.proto.client.Backoff;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.dialogue.RuleStreams;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Waits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Tracer;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A running front end. Its constructor builds all objects and starts to listen; {@link #close}
 * stops them.
 */
public final class ImapFrontend implements AutoCloseable {

    private final ScheduledExecutorService timer;
    private final GrpcMailStore store;
    private final RuleStreams ruleStreams;
    private final ImapServer server;
    private final HttpLogins httpLogins;
    private final Function<ScriptLanguage, SessionContext> scriptSessions;
    private final Function<Pop3Config, SessionContext> pop3Sessions;
    private final Optional<InetSocketAddress> address;
    private final Optional<InetSocketAddress> tlsAddress;

    /**
     * Starts a front end, or fails with {@link UncheckedIOException} and leaves nothing running.
     *
     * @param services the nodes of the mailbox service
     * @param opIds generates a unique id for each change
     * @param random must be cryptographically secure
     */
    public ImapFrontend(
            ImapConfig config,
            Nodes services,
            Supplier<OpId> opIds,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters,
            Tracer tracer) {
        timer = Executors.newSingleThreadScheduledExecutor();
        Counter retries = meters.counter("imap_call_retries_total");
        var backoff = new Backoff(Waits::pause, random, retries::increment);
        store = new GrpcMailStore(services, opIds, backoff, timer, clock, meters);
        var hits = new LimitHits(meters);
        var admission = new AdmissionControl(config.admission(), clock, hits);
        var grammar = Grammar.of(Extensions.all(config, store, admission, hits, clock, meters));
        var dialogues = new DialogueRules(clock);
        ruleStreams = RuleStreams.open(services, dialogues);
        var sessions =
                new SessionContext(
                        grammar,
                        new CommandTimer(meters, tracer),
                        hits,
                        dialogues,
                        config.certificate().isPresent(),
                        config.insecureLogin());
        var login = new ManageSieveLogin(config.login(), store, admission, hits, meters);
        scriptSessions =
                language ->
                        sessions.with(
                                Grammar.of(Extensions.forScripts(language, login, config, store)),
                                sessions.timer());
        httpLogins = new HttpLogins(config.login(), store, admission, hits, meters, Waits::pause);
        var pop3Login = new Pop3Login(config.login(), store, admission, hits, meters);
        pop3Sessions =
                pop3 ->
                        sessions.with(
                                Grammar.of(Extensions.forPop3(pop3, pop3Login, config, store)),
                                sessions.timer().forPop3());
        server =
                new ImapServer(
                        sessions,
                        config.certificate(),
                        config.proxies(),
                        admission,
                        config.timeouts(),
                        config.uploads(),
                        config.drain(),
                        clock,
                        meters);
        store.prepareForLogins();
        try {
            address = listen(config, config.port(), false);
            tlsAddress = listen(config, config.tlsPort(), true);
        } catch (UncheckedIOException portInUse) {
            close();
            throw portInUse;
        }
    }

    private Optional<InetSocketAddress> listen(
            ImapConfig config, OptionalInt port, boolean isImplicitTls) {
        return port.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        server.listen(
                                new InetSocketAddress(config.bindAddress(), port.getAsInt()),
                                isImplicitTls));
    }

    /**
     * Also serves ManageSieve, by which users manage their mail filters. RFC 5804
     *
     * @param address port 0 stands for any free port
     * @return the address with its port
     * @throws UncheckedIOException if the server cannot listen there
     */
    public InetSocketAddress serveScripts(InetSocketAddress address, ScriptLanguage language) {
        return server.listen(address, false, scriptSessions.apply(language));
    }

    /**
     * Also serves POP3; otherwise as {@link #serveScripts}. RFC 1939
     *
     * @param isImplicitTls whether connections begin with TLS, as on port 995
     */
    public InetSocketAddress servePop3(
            InetSocketAddress address, boolean isImplicitTls, Pop3Config config) {
        return server.listen(address, isImplicitTls, pop3Sessions.apply(config));
    }

    /** Logs in the users of JMAP, until {@link #close}. */
    public HttpLogins httpLogins() {
        return httpLogins;
    }

    /** The address for IMAP with STARTTLS, if that is enabled. */
    public Optional<InetSocketAddress> address() {
        return address;
    }

    /** The address for IMAP over TLS, if that is enabled. */
    public Optional<InetSocketAddress> tlsAddress() {
        return tlsAddress;
    }

    /** The certificates for TLS, if that is enabled. They are usable until {@link #close}. */
    public Optional<Certificates> certificates() {
        return server.certificates();
    }

    /** Disconnects the clients and stops. Waits a limited time for commands in progress. */
    @Override
    public void close() {
        server.close();
        ruleStreams.close();
        store.close();
        timer.shutdownNow();
    }
}
