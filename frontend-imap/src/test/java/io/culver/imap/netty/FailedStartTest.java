package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.NameForm;
import io.culver.model.OpId;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.ssl.OpenSsl;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.ResourceLeakDetector;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A front end that cannot start leaves nothing behind. */
@Isolated("reads what is logged")
class FailedStartTest {
    private final Logger reports = (Logger) LoggerFactory.getLogger(ResourceLeakDetector.class);
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> listener =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    messages.add(event.getFormattedMessage());
                }
            };
    private final ResourceLeakDetector.Level usual = ResourceLeakDetector.getLevel();

    @TempDir private Path folder;
    private TlsFiles files;

    @BeforeEach
    void detectAll() throws Exception {
        assumeTrue(OpenSsl.isAvailable(), "the JDK's own TLS has no such memory");
        Path others = Files.createDirectory(folder.resolve("others"));
        TlsFiles standard = ScratchCertificate.in(folder);
        files = new TlsFiles(standard.chain(), standard.key(), Optional.of(others));
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        listener.start();
        reports.addAppender(listener);
    }

    @AfterEach
    void stop() {
        reports.detachAppender(listener);
        ResourceLeakDetector.setLevel(usual);
    }

    /**
     * OpenSSL's memory is not garbage-collected. Netty reports each context that is collected
     * without having been released.
     */
    @Test
    void releasesCertificatesIfTheirDirectoryCannotBeRead() throws Exception {
        Files.delete(folder.resolve("others"));
        refuseToStart(0);
        assertEquals(List.of(), leaks());
    }

    /** Threads that are started belong to the group of the thread that starts them. */
    @Test
    void endsItsThreadsIfThePortIsInUse() throws Exception {
        var group = new ThreadGroup("front end");
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var start = new Thread(group, () -> refuseToStart(taken.getLocalPort()));
            start.start();
            start.join();
        }
        eventually(() -> group.activeCount() == 0);
    }

    private void refuseToStart(int port) {
        ManagedChannel nowhere = InProcessChannelBuilder.forName("nowhere").build();
        var config =
                new ImapConfig(
                        InetAddress.getLoopbackAddress(),
                        OptionalInt.empty(),
                        OptionalInt.of(port),
                        Optional.of(files),
                        false,
                        false,
                        false,
                        LoginConfig.STANDARD,
                        new Proxies(List.of(), List.of(), List.of()),
                        AdmissionConfig.STANDARD,
                        Timeouts.STANDARD,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED,
                        DrainConfig.AT_ONCE,
                        NameForm.STANDARD,
                        Optional.empty(),
                        List.of());
        assertThrows(
                UncheckedIOException.class,
                () ->
                        new ImapFrontend(
                                config,
                                Nodes.one(nowhere),
                                () -> new OpId(UUID.randomUUID()),
                                Clock.systemUTC(),
                                new SecureRandom(),
                                new SimpleMeterRegistry(),
                                TracerProvider.noop().get("test")));
        nowhere.shutdownNow();
    }

    /** Causes another leak and waits for its report. Returns all reports but this one. */
    private List<String> leaks() throws Exception {
        System.gc(); // so that earlier leaks are reported first
        leak();
        eventually(() -> {
            System.gc();
            ReferenceCountUtil.release(read().tls()); // each new context triggers the reports
            return messages.stream().anyMatch(it -> it.contains(".leak("));
        });
        return messages.stream()
                .filter(it -> it.contains("FailedStartTest") && !it.contains(".leak("))
                .toList();
    }

    private void leak() throws IOException {
        var _ = read();
    }

    private ServerCertificate read() throws IOException {
        return ServerCertificate.read(new CertificateFiles(files.chain(), files.key()));
    }
}
