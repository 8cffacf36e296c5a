package io.culver.standalone.server.netty;

import io.culver.model.time.Clocks;
import io.culver.proto.trust.ProcessRole;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS between the processes of a cluster. The files are read again when they change; if new
 * ones cannot be used, the previous certificate stays, and each check tries them again. Open
 * connections continue while the {@link TrustWatch} accepts them.
 */
public final class ServiceTls implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServiceTls.class);
    private static final Duration WARNINGS = Duration.ofDays(1);

    private final ServiceFiles files;
    private final ProcessRole role;
    private final Duration interval;
    private final Clock clock;
    private final AdvancedTlsX509KeyManager key = new AdvancedTlsX509KeyManager();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("service-certificate").daemon().factory());

    private volatile ProcessCertificate current;

    // Used by the constructor and then by the timer only.
    private String version;
    private String failure = "";
    private volatile boolean isUnusable;
    private Instant nextWarning = Instant.MIN;

    /**
     * Reads the files.
     *
     * @param role of this process
     * @param interval between two checks of the files, and of each open connection
     * @throws IOException if the files cannot be used; its message says why
     */
    public ServiceTls(
            ServiceFiles files,
            ProcessRole role,
            Duration interval,
            Clock clock,
            MeterRegistry meters)
            throws IOException {
        this.files = files;
        this.role = role;
        this.interval = interval;
        this.clock = clock;
        this.version = files.version(); // before reading: later changes are noticed
        this.current = ProcessCertificate.read(files, role, clock.instant());
        present(current);
        Gauge.builder("culver_services_certificate_remaining_seconds", this, ServiceTls::remaining)
                .register(meters);
        Gauge.builder("culver_services_certificates_unusable", this, it -> it.isUnusable ? 1 : 0)
                .register(meters);
        var _ =
                timer.scheduleWithFixedDelay(
                        this::check, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void present(ProcessCertificate certificate) {
        key.updateIdentityCredentials(
                certificate.pair().chain().toArray(X509Certificate[]::new),
                certificate.pair().key());
    }

    private double remaining() {
        return Duration.between(clock.instant(), current.pair().end()).toSeconds();
    }

    private void check() {
        String found = files.version();
        if (!found.equals(version)) {
            reload(found);
        }
        isUnusable = !found.equals(version);
        warn();
    }

    private void reload(String found) {
        try {
            ProcessCertificate fresh = ProcessCertificate.read(files, role, clock.instant());
            current = fresh;
            present(fresh);
            version = found;
            log.atInfo()
                    .addKeyValue("certificate", files.own().chain())
                    .addKeyValue("names", fresh.name())
                    .addKeyValue("end", fresh.pair().end())
                    .log("Certificate loaded");
        } catch (IOException | RuntimeException e) {
            if (!failure.equals(found + e.getMessage())) { // once, and not with every check
                failure = found + e.getMessage();
                log.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("New certificate files cannot be used and are ignored");
            }
        }
    }

    private void warn() {
        Instant now = Clocks.monotonic(clock).instant();
        if (current.pair().isLate(clock.instant()) && !now.isBefore(nextWarning)) {
            nextWarning = now.plus(WARNINGS);
            log.atWarn()
                    .addKeyValue("certificate", files.own().chain())
                    .addKeyValue("end", current.pair().end())
                    .log("Certificate must be renewed; other processes refuse it after its end");
        }
    }

    /**
     * For servers of this process. They accept all roles; which methods a role may call is checked
     * at each call.
     *
     * @param acceptsPlaintext whether callers may also do without TLS
     */
    public ServerCredentials server(boolean acceptsPlaintext) {
        ProcessTrust trust = trust(EnumSet.allOf(ProcessRole.class));
        SslContextBuilder builder =
                SslContextBuilder.forServer(key).clientAuth(ClientAuth.REQUIRE).trustManager(trust);
        return InternalNettyServerCredentials.create(
                new ServerNegotiator(
                        build(builder), () -> new TrustWatch(trust, interval), acceptsPlaintext));
    }

    /** For calls to processes of this role. */
    public ChannelCredentials channel(ProcessRole service) {
        ProcessTrust trust = trust(Set.of(service));
        SslContextBuilder builder =
                SslContextBuilder.forClient().keyManager(key).trustManager(trust);
        return InternalNettyChannelCredentials.create(
                new ClientNegotiators(build(builder), () -> new TrustWatch(trust, interval)));
    }

    private ProcessTrust trust(Set<ProcessRole> roles) {
        return new ProcessTrust(() -> current, roles);
    }

    private static SslContext build(SslContextBuilder builder) {
        try {
            SslContext tls =
                    GrpcSslContexts.configure(builder).protocols("TLSv1.3", "TLSv1.2").build();
            forgetSessions(tls.sessionContext());
            return tls;
        } catch (SSLException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }

    /** Connections that resume a session would not check certificates again. */
    private static void forgetSessions(SSLSessionContext sessions) {
        if (sessions instanceof OpenSslSessionContext openSsl) {
            openSsl.setSessionCacheEnabled(false);
        } else {
            sessions.setSessionTimeout(1); // Java has no shorter one: 0 is no limit
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
