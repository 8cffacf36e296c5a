package io.culver.perf.holds;

import io.culver.file.PrivateFiles;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.feature.hold.ApproveRequest;
import io.culver.node.feature.hold.OpenRequest;
import io.culver.node.feature.hold.ShowHold;
import io.culver.node.feature.hold.evidence.ExportHold;
import io.culver.node.feature.hold.evidence.Findings;
import io.culver.node.feature.hold.evidence.Query;
import io.culver.node.feature.hold.evidence.SearchHold;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.ShowTask;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.LocalCommands;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Search and export with four eyes, on one server with the embedded store. */
public final class EvidenceCases implements Closeable {
    /** The messages of a small run. */
    public static final int SMALL = 4_000;

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final int KILLS = 2;

    private final CulverBuild build;
    private final Path directory;
    private final int messages;
    private final int port = FreePort.next().getPort();
    private Optional<Site> started = Optional.empty();

    /** The server with its mail, and the token of the second officer. */
    private record Site(SiteProcess server, HeldMail mail, String token) {}

    public EvidenceCases(CulverBuild build, Path directory, int messages) {
        this.build = build;
        this.directory = directory;
        this.messages = messages;
    }

    private Site site() throws IOException, InterruptedException {
        if (started.isEmpty()) {
            var server =
                    new SiteProcess(
                            build,
                            directory,
                            new StoreSetting.Embedded(),
                            Map.of("culver.http.enabled", true, "culver.http.port", port));
            var officer =
                    new AddAdministrator(
                            new LoginName("counsel"),
                            List.of(),
                            false,
                            false,
                            Optional.empty(),
                            false,
                            List.of(Right.HOLDS),
                            List.of());
            started =
                    Optional.of(
                            new Site(
                                    server,
                                    new HeldMail(server, messages),
                                    TextForms.format(server.run(officer).token())));
        }
        return started.orElseThrow();
    }

    public String search() throws IOException, InterruptedException {
        Site site = site();
        List<String> any = List.of();
        var query =
                new Query(
                        any,
                        Optional.empty(),
                        Optional.empty(),
                        any,
                        any,
                        any,
                        any,
                        List.of(HeldMail.WORD),
                        false);
        long task = startApproved(site, SearchHold.of(HeldMail.MATTER, query));
        long begun = System.nanoTime();
        Findings found = await(site, task, 0);
        double rate = rate(begun);
        verify(site, found, site.mail.marked());
        return String.format(
                Locale.ROOT,
                "%,.0f a second (wanted: 2,000); exactly the %,d of %,d messages of %,d octets on average; %,d named as not searched in full",
                rate,
                found.found(),
                found.examined(),
                site.mail.meanOctets(),
                found.unsearched());
    }

    public String export() throws IOException, InterruptedException {
        Site site = site();
        long task = startApproved(site, ExportHold.of(HeldMail.MATTER, Query.ALL));
        for (int attempt = 1; attempt <= KILLS; attempt++) {
            awaitAttempt(site, attempt);
            if (messages > SMALL) { // a small export can end before it first saves its progress
                awaitProgress(site, task);
            }
            site.server.kill();
            site.server.start();
        }
        long begun = System.nanoTime();
        Findings found = await(site, task, KILLS);
        double rate = rate(begun);
        verify(site, found, site.mail.all());
        return String.format(
                Locale.ROOT,
                "%,.0f a second after the second kill (wanted: 1,000); Python and sha256sum read all %,d messages",
                rate,
                found.found());
    }

    private double rate(long begun) {
        return messages * 1e9 / (System.nanoTime() - begun);
    }

    private static OperationsClient operator(Site site) {
        return new OperationsClient(site.server.client().channel());
    }

    private long startApproved(Site site, Operation<?, Findings> operation)
            throws IOException, InterruptedException {
        try {
            throw new IllegalStateException(
                    "task " + operator(site).start(operation) + " has no approval");
        } catch (MailException _) {
            approve(site, site.server.run(new ShowHold(HeldMail.MATTER)).requests().getLast());
        }
        return operator(site).start(operation);
    }

    private void approve(Site site, OpenRequest request) throws IOException, InterruptedException {
        String body = RecordJson.write(new ApproveRequest(HeldMail.MATTER, request.request()));
        HttpRequest post =
                HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/api/v1/hold/approve"))
                        .header("Authorization", "Bearer " + site.token)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(post, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(response.body());
            }
        }
    }

    private static void awaitAttempt(Site site, int number) throws InterruptedException {
        awaitThat("attempt " + number, () -> attempts(site) >= number);
    }

    private static void awaitProgress(Site site, long task) throws InterruptedException {
        List<Long> stale = List.of(0L, examined(site, task));
        awaitThat("progress", () -> !stale.contains(examined(site, task)));
    }

    private static long examined(Site site, long task) {
        return site.server
                .run(new ShowTask(task))
                .resultAs(Findings.class)
                .map(Findings::examined)
                .orElse(0L);
    }

    private static void awaitThat(String event, BooleanSupplier hasHappened)
            throws InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (!hasHappened.getAsBoolean()) {
            if (Instant.now().isAfter(end)) {
                throw new IllegalStateException("the export shows no " + event);
            }
            Thread.sleep(Duration.ofMillis(20));
        }
    }

    private static long attempts(Site site) {
        return site.server.run(new ShowHold(HeldMail.MATTER)).actions().stream()
                .map(ShowHold.Action::kind)
                .filter(Set.of(MatterAction.Kind.EXPORTED, MatterAction.Kind.RESUMED)::contains)
                .count();
    }

    private Findings await(Site site, long number, int interruptions) {
        Task task;
        do {
            task = site.server.run(new AwaitTask(number, Optional.empty()));
        } while (!task.state().hasEnded());
        Optional<Findings> whole =
                task.resultAs(Findings.class)
                        .filter(it -> it.examined() == messages && it.unreadable() == 0);
        if (task.state() != TaskState.DONE
                || task.interruptions() != interruptions
                || whole.isEmpty()) {
            throw new IllegalStateException("not as expected: " + task);
        }
        return whole.get();
    }

    /** Only programs that are not Culver's read the archive. */
    private void verify(Site site, Findings found, List<String> expected)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(directory, "evidence-");
        try (OutputStream zip = Files.newOutputStream(folder.resolve("all.zip"));
                InputStream script = EvidenceCases.class.getResourceAsStream("verify.py")) {
            operator(site).download(found.file().orElseThrow().value()).writeTo(zip);
            Files.copy(Objects.requireNonNull(script), folder.resolve("verify.py"));
        }
        Files.write(folder.resolve("expected"), expected);
        LocalCommands.run(
                List.of("python3", folder.resolve("verify.py").toString()),
                folder.resolve("log"),
                PATIENCE);
        PrivateFiles.deleteDirectory(folder);
    }

    @Override
    public void close() throws IOException {
        if (started.isPresent()) {
            started.get().server.close();
        }
    }
}
