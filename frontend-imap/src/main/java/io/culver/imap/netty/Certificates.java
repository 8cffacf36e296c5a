package io.culver.imap.netty;

import io.culver.model.time.Clocks;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.IllegalReferenceCountException;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of a server. They are read again when their files change. Files that cannot be
 * used are tried again at each check, and meanwhile the previous certificate stays.
 */
public final class Certificates implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Certificates.class);
    private static final Duration WARNINGS = Duration.ofDays(1);

    private final TlsFiles files;
    private final CertificateFiles standard;
    private final TlsContexts tls;
    private final Clock clock;
    private final Counter failures;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("certificates").daemon().factory());

    /** What was last read. Used by the constructor and then by the timer only. */
    private Map<CertificateFiles, Entry> entries = new LinkedHashMap<>();

    private Instant nextWarnings = Instant.MIN;
    private String failure = "";
    private Set<String> skipped = Set.of();
    private volatile CertificateChoice choice;
    private volatile Instant firstEnd = Instant.MAX;
    private volatile long unusableCount;

    /**
     * @param version the version of the files that were read
     * @param certificate the last usable one; absent if there was none yet
     * @param failure why the files cannot be used
     */
    private record Entry(
            String version, Optional<ServerCertificate> certificate, Optional<String> failure) {
        static final Entry NONE = new Entry("", Optional.empty(), Optional.empty());
    }

    /**
     * Reads all certificates. Those of the directory that cannot be used are left out.
     *
     * @param interval between two checks of the files
     * @throws UncheckedIOException if the default one cannot be used; its message names the files
     */
    public Certificates(TlsFiles files, Duration interval, Clock clock, MeterRegistry meters) {
        this.files = files;
        this.standard = new CertificateFiles(files.chain(), files.key());
        this.clock = clock;
        this.failures = meters.counter("imap_tls_failures_total");
        try {
            tls = TlsContexts.of(files);
            String version = standard.version(); // before reading: later changes are noticed
            var first = Optional.of(ServerCertificate.read(standard, tls));
            entries.put(standard, new Entry(version, first, Optional.empty()));
            entries = readAll(_ -> {});
        } catch (IOException unusable) {
            release(usable(entries));
            throw new UncheckedIOException(unusable.getMessage(), unusable);
        }
        this.choice = choose();
        Gauge.builder("imap_certificate_remaining_seconds", this, Certificates::remaining)
                .register(meters);
        Gauge.builder("imap_certificates_unusable", this, it -> (double) it.unusableCount)
                .register(meters);
        var _ =
                timer.scheduleWithFixedDelay(
                        this::check, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Checks the pairs in a directory, which a server only warns of.
     *
     * @return why some cannot be used
     */
    public static List<String> failuresIn(Path directory) throws IOException {
        List<String> failures = new ArrayList<>();
        for (CertificateFiles each : CertificateFiles.in(directory, failures::add)) {
            try {
                release(Set.of(ServerCertificate.read(each)));
            } catch (IOException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        return failures;
    }

    /** Counts a client with which no TLS connection came about. */
    void countFailure() {
        failures.increment();
    }

    private Set<CertificateFiles> find() throws IOException {
        Set<CertificateFiles> found = new LinkedHashSet<>();
        found.add(standard);
        if (files.others().isPresent()) {
            Set<String> reasons = new LinkedHashSet<>();
            found.addAll(CertificateFiles.in(files.others().get(), reasons::add));
            reasons.stream()
                    .filter(it -> !skipped.contains(it))
                    .forEach(Certificates::warnUnusable);
            skipped = reasons;
        }
        // While a pair is replaced, one of its files may be missing.
        entries.keySet().stream().filter(CertificateFiles::exist).forEach(found::add);
        return found;
    }

    private CertificateChoice choose() {
        Collection<ServerCertificate> all = usable(entries);
        firstEnd = all.stream().map(ServerCertificate::end).min(Instant::compareTo).orElseThrow();
        return new CertificateChoice(
                Optional.ofNullable(entries.get(standard))
                        .flatMap(Entry::certificate)
                        .orElseThrow(),
                all);
    }

    private static Set<ServerCertificate> usable(Map<CertificateFiles, Entry> entries) {
        Set<ServerCertificate> usable = new LinkedHashSet<>();
        entries.values().forEach(entry -> entry.certificate().ifPresent(usable::add));
        return usable;
    }

    private double remaining() {
        return Duration.between(clock.instant(), firstEnd).toSeconds();
    }

    private void check() {
        try {
            reload();
            failure = "";
        } catch (IOException | RuntimeException e) {
            if (!failure.equals(e.toString())) { // once, and not with every check
                failure = e.toString();
                log.atWarn()
                        .setCause(e)
                        .log("Certificates cannot be checked; the previous ones stay in use");
            }
        }
        unusableCount = countUnusable();
        warn();
    }

    /** A directory that cannot be read counts as one. */
    private long countUnusable() {
        Instant now = clock.instant();
        long broken = entries.values().stream().filter(it -> it.failure().isPresent()).count();
        long early = usable(entries).stream().filter(it -> now.isBefore(it.begin())).count();
        return broken + early + skipped.size() + (failure.isEmpty() ? 0 : 1);
    }

    private Map<CertificateFiles, Entry> readAll(Consumer<ServerCertificate> loaded)
            throws IOException {
        Map<CertificateFiles, Entry> fresh = new LinkedHashMap<>();
        for (CertificateFiles each : find()) {
            fresh.put(each, read(each, entries.getOrDefault(each, Entry.NONE), loaded));
        }
        return fresh;
    }

    private void reload() throws IOException {
        Map<CertificateFiles, Entry> fresh = readAll(Certificates::logLoaded);
        if (fresh.equals(entries)) {
            return;
        }
        Set<ServerCertificate> replaced = usable(entries);
        entries = fresh;
        choice = choose();
        nextWarnings = Instant.MIN;
        replaced.removeAll(usable(fresh));
        release(replaced);
    }

    /** Frees the memory of OpenSSL once no connection uses these certificates. */
    private static void release(Set<ServerCertificate> unused) {
        unused.forEach(each -> ReferenceCountUtil.release(each.tls()));
    }

    /** A failure is not final: a new owner or mode of a file does not change its version. */
    private Entry read(CertificateFiles pair, Entry known, Consumer<ServerCertificate> loaded) {
        String version = pair.version();
        if (known.version().equals(version) && known.failure().isEmpty()) {
            return known;
        }
        try {
            ServerCertificate certificate = ServerCertificate.read(pair, tls);
            loaded.accept(certificate);
            warnOfIgnoredName(certificate);
            return new Entry(version, Optional.of(certificate), Optional.empty());
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            var failed = new Entry(version, known.certificate(), Optional.of(reason));
            if (!failed.equals(known)) { // once, and not with every check
                warnUnusable(reason);
            }
            return failed;
        }
    }

    private static void logLoaded(ServerCertificate certificate) {
        log.atInfo()
                .addKeyValue("certificate", certificate.files().chain())
                .addKeyValue("names", certificate.names())
                .addKeyValue("end", certificate.end())
                .log("Certificate loaded");
    }

    private static void warnUnusable(String reason) {
        log.atWarn()
                .addKeyValue("reason", reason)
                .log("New certificate files cannot be used and are ignored");
    }

    private void warnOfIgnoredName(ServerCertificate certificate) {
        Optional<String> name = certificate.ignoredName();
        if (name.isPresent() && !certificate.files().equals(standard)) {
            log.atWarn()
                    .addKeyValue("certificate", certificate.files().chain())
                    .addKeyValue("name", name.get())
                    .log(
                            "Certificate is not chosen for a name only in its CN; add a subjectAltName");
        }
    }

    private void warn() {
        Instant tick = Clocks.monotonic(clock).instant();
        if (tick.isBefore(nextWarnings)) {
            return;
        }
        nextWarnings = tick.plus(WARNINGS);
        Instant now = clock.instant();
        for (ServerCertificate each : usable(entries)) {
            if (each.isLate(now)) {
                log.atWarn()
                        .addKeyValue("certificate", each.files().chain())
                        .addKeyValue("end", each.end())
                        .log("Certificate must be renewed; clients refuse it after its end");
            }
            if (now.isBefore(each.begin())) {
                log.atWarn()
                        .addKeyValue("certificate", each.files().chain())
                        .addKeyValue("begin", each.begin())
                        .log("Certificate is not valid yet; check it and this machine's clock");
            }
        }
    }

    /** Returns a handler with the certificate for this server name and client. */
    SslHandler newHandler(@Nullable String name, ClientOffer client, Channel channel) {
        ServerCertificate chosen = retained(name, client);
        try {
            channel.attr(TlsSession.CERTIFICATE).set(chosen.pair().certificate());
            return chosen.tls().newHandler(channel.alloc());
        } finally {
            ReferenceCountUtil.release(chosen.tls());
        }
    }

    private ServerCertificate retained(@Nullable String name, ClientOffer client) {
        while (true) {
            try {
                ServerCertificate found = choice.find(name, client, clock.instant());
                ReferenceCountUtil.retain(found.tls());
                return found;
            } catch (IllegalReferenceCountException _) {
                // Replaced in this moment: there is another choice.
            }
        }
    }

    /** Must be called after the last {@link #newHandler}. */
    @Override
    public void close() {
        timer.close(); // waits for a running check
        release(usable(entries));
    }
}
