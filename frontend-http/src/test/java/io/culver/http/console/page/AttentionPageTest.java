package io.culver.http.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import gg.jte.Content;
import gg.jte.output.StringOutput;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Backend;
import io.culver.http.web.Request;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.admin.figures.Disk;
import io.culver.node.admin.figures.Hour;
import io.culver.node.admin.figures.ShowFigures;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the first page makes of figures and failures. No mailbox node answers here. */
class AttentionPageTest {
    private static final Instant NOW = Instant.parse("2026-01-09T12:00:00Z");

    private final ManagedChannel nobody = InProcessChannelBuilder.forName("no node").build();
    private final Visit visit =
            new Visit(
                    new Request(
                            "GET",
                            "/attention",
                            Map.of(),
                            Map.of(),
                            InputStream.nullInputStream(),
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                            true),
                    new BadCertificates(),
                    NOW);
    private final Concerns concerns = new Concerns(visit);

    private final class BadCertificates implements Backend {
        @Override
        public OperationsClient client(Request request, Optional<String> token) {
            return OperationsClient.of(_ -> nobody, token, request.client());
        }

        @Override
        public Map<String, Duration> certificates() {
            return Map.of("clients", Duration.ofHours(-1), "nodes", Duration.ofDays(20));
        }

        @Override
        public long unusableCertificates() {
            return 2;
        }
    }

    @AfterEach
    void close() {
        nobody.shutdownNow();
    }

    private static String text(Content content) {
        var out = new StringOutput();
        content.writeTo(out);
        return out.toString().replaceAll("<[^>]*>", "").replace('\u00a0', ' ');
    }

    private List<String> lines() {
        return concerns.worstFirst().stream()
                .map(it -> it.severity() + " " + text(it.title().text()))
                .toList();
    }

    @Test
    void namesDisksAndCertificatesWorstFirst() {
        new SystemChecks(visit, concerns)
                .run(
                        List.of(
                                new Disk(Optional.of("a"), 11L << 30, 100L << 30),
                                new Disk(Optional.of("b"), 300L << 20, 1L << 30),
                                new Disk(Optional.of("c"), 0, 0)));
        assertEquals(
                List.of(
                        "URGENT The disk is running out of room on b: 300 MiB of 1 GiB free",
                        "URGENT The certificate for clients ended today 11:00",
                        "WARNING 2 certificates cannot be used; the log names their files",
                        "FINE The certificate for other nodes ends 29 Jan 2026, 12:00"),
                lines());
    }

    private static Task failed(String by, MailError error, int daysAgo) {
        Instant time = NOW.minus(Duration.ofDays(daysAgo));
        return new Task(
                1,
                "timeline undo",
                Optional.of(new LoginName("ada")),
                Optional.of(new LoginName(by)),
                TaskState.FAILED,
                false,
                time,
                Optional.of(time),
                0,
                0,
                0,
                Optional.of(error),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void mergesFailedTasksWithoutTheRefusalsOfUsers() {
        new DomainChecks(visit, concerns)
                .tasks(
                        List.of(
                                failed("ada", MailError.OVER_QUOTA, 0),
                                failed("ada", MailError.CORRUPTION, 1),
                                failed("chief", MailError.CANNOT, 2),
                                failed("chief", MailError.CORRUPTION, 7)));
        assertEquals(List.of("WARNING 2 tasks have failed"), lines());
        assertEquals(
                "Undo, ada, yesterday 12:00",
                text(concerns.worstFirst().getFirst().cases().getFirst().text()));
    }

    @Test
    void drawsOnlyWhatWasMeasured() {
        Optional<Long> none = Optional.empty();
        List<Hour> hours =
                List.of(
                        new Hour(
                                NOW.minusSeconds(7200),
                                Optional.of(8L),
                                none,
                                Optional.of(9L),
                                Optional.of(10L)),
                        new Hour(NOW.minusSeconds(3600), none, none, none, none),
                        new Hour(NOW, Optional.of(6L), none, Optional.of(4L), Optional.of(5L)));
        List<Chart> charts =
                Chart.allOf(new ShowFigures.Figures(hours, 3, List.of(), List.of()), visit.words());
        assertEquals(
                List.of(
                        "6 down by 2",
                        "– not counted yet",
                        "3 at the peak: 9",
                        "15 busiest hour: 10"),
                charts.stream().map(it -> it.figure() + " " + text(it.note())).toList());
        assertEquals(
                List.of(
                        new Chart.Bar(0, 48, "today 10:00: 10"),
                        new Chart.Bar(2, 24, "today 12:00: 5")),
                charts.getLast().bars());
    }
}
