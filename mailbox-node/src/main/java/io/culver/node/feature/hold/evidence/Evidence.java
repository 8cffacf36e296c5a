package io.culver.node.feature.hold.evidence;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Registry;
import io.culver.file.FailedWrites;
import io.culver.file.Volume;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.model.LoginName;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches and exports the whole past of accounts into a stored file. The file can be read only
 * once it is finished, so an interrupted run leaves nothing that looks whole, and begins anew.
 *
 * @param data a directory of the node
 */
public record Evidence(Sources sources, StoredFiles files, Path data, Clock clock) {
    private static final Logger log = LoggerFactory.getLogger(Evidence.class);
    private static final DateTimeFormatter IN_NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** What a run reads. */
    public record Sources(
            Store store,
            Registry registry,
            AccountOwners owners,
            Groups groups,
            LoginHistory logins,
            Access access,
            AccountDirectory directory) {}

    /** Ends, and deletes its file, if {@code progress} throws. */
    public Findings collect(Order order, Consumer<Findings> progress) {
        Instant now = clock.instant();
        var tally = new Tally(order.custodians().size());
        var pace = new Pace(Volume.of(data), () -> progress.accept(tally.progress()));
        String name =
                "hold-%s-%s.zip"
                        .formatted(order.isExport() ? "export" : "search", IN_NAME.format(now));
        try (StoredFiles.Writer file = files.createPrivate(order.officer(), name, Right.HOLDS);
                var directory = new Spool(data);
                var index = new Spool(data);
                var gaps = new Spool(data);
                var sums = new Spool(data);
                var zip = new ZipWriter(into(file).andThen(pace::count), 0, directory, now)) {
            var dossier = new Dossier(zip, index, gaps, sums, tally);
            for (Custodian it : order.custodians()) {
                pace.check();
                new AccountScan(sources, order, it, dossier, pace::step).run();
            }
            if (order.isExport()) {
                dossier.addFile("actions.csv", out -> writeActions(order, out));
            }
            return tally.result(dossier.finish(heading(order, now)), file.finish());
        } catch (IOException | UncheckedIOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("Temporary files of an export could not be used; it fails");
            throw FailedWrites.refusalOfAny("the mailbox node", e);
        }
    }

    private static Consumer<byte[]> into(StoredFiles.Writer file) {
        return it -> file.write(it, 0, it.length);
    }

    private static void writeActions(Order order, Consumer<byte[]> out) {
        out.accept(Csv.header("time,action,by,request,arguments,accounts"));
        Set<String> exported =
                order.custodians().stream()
                        .map(it -> it.id().toString())
                        .collect(Collectors.toSet());
        // The arguments of other actions name other suspects and words. The heading has this one's.
        boolean isWhole = order.query().equals(Query.ALL);
        for (MatterAction it : order.actions()) {
            List<String> accounts =
                    it.accounts().stream().filter(id -> isWhole || exported.contains(id)).toList();
            if (it.accounts().isEmpty() || !accounts.isEmpty()) {
                out.accept(
                        Csv.line(
                                it.time(),
                                it.kind(),
                                it.by(),
                                it.request(),
                                it.arguments().filter(_ -> isWhole),
                                accounts));
            }
        }
    }

    private static String heading(Order order, Instant time) {
        return String.join(
                "\n",
                "matter: " + order.matter(),
                "begun: " + time.truncatedTo(ChronoUnit.SECONDS),
                "by: " + order.officer().name().map(LoginName::value).orElse("the operator"),
                "criteria: " + RecordJson.write(order.query()));
    }
}
