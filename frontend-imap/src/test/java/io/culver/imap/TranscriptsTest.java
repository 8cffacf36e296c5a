package io.culver.imap;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.host.TlsHost;
import io.culver.imap.netty.TlsFiles;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.transcript.TranscriptHost;
import io.culver.testkit.transcript.Transcripts;
import io.culver.testkit.transcript.Transport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs each transcript over the transports that it allows. */
class TranscriptsTest {

    private static final Path TRANSCRIPTS = Path.of("src/test/transcripts");

    @TempDir private static Path folder;

    /** One server for each transport, so that all transports are tested at the same time. */
    private static final Map<Transport, CulverHost> SERVERS = new EnumMap<>(Transport.class);

    @AfterAll
    static void stop() {
        SERVERS.values().forEach(CulverHost::close);
    }

    @TestFactory
    Stream<DynamicContainer> sessions() throws Exception {
        return over(EnumSet.of(Transport.PLAIN));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicContainer> sessionsOctetByOctet() throws Exception {
        return over(EnumSet.of(Transport.OCTETS));
    }

    @TestFactory
    @Proof
    Stream<DynamicContainer> sessionsOverOtherTransports() throws Exception {
        return over(EnumSet.complementOf(EnumSet.of(Transport.PLAIN, Transport.OCTETS)));
    }

    private static Stream<DynamicContainer> over(Set<Transport> transports) throws Exception {
        TlsFiles certificate = ScratchCertificate.in(Files.createTempDirectory(folder, "tls"));
        for (Transport transport : transports) {
            Optional<TlsFiles> tls = Optional.of(certificate).filter(_ -> transport.isEncrypted());
            SERVERS.put(transport, new CulverHost(tls));
        }
        return transports.stream()
                .map(transport ->
                        dynamicContainer(container ->
                                container
                                        .displayName(transport.name())
                                        .executionMode(ExecutionMode.CONCURRENT)
                                        .childExecutionMode(ExecutionMode.SAME_THREAD)
                                        .children(sessions(transport))));
    }

    private static Stream<DynamicTest> sessions(Transport transport) {
        CulverHost server = requireNonNull(SERVERS.get(transport));
        TranscriptHost host = transport.isEncrypted() ? new TlsHost(server) : server;
        return Transcripts.in(TRANSCRIPTS, transport, host);
    }
}
