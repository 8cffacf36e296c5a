package io.culver.http.console.page;

import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.page.Concern.Severity;
import io.culver.http.console.text.Words;
import io.culver.model.LoginName;
import io.culver.node.admin.cluster.ClusterState;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.admin.figures.Disk;
import io.culver.node.feature.standby.SiteStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What needs attention in the installation itself. Only for callers with the right SYSTEM. */
record SystemChecks(Visit visit, Concerns concerns) {
    private static final String PAGE = "/cluster";
    private static final Duration CERTIFICATE = Duration.ofDays(14);
    private static final Duration BACKUP = Duration.ofDays(2);

    void twins(List<LoginName> names) {
        for (LoginName name : names) {
            concerns.add(
                    Severity.WARNING, Link.to("/account", "account", name), "attention.twin", name);
        }
    }

    void run(List<Disk> disks) {
        concerns.merge(
                Severity.URGENT,
                PAGE,
                "attention.disk",
                disks.stream().filter(Disk::isNearlyFull).map(this::line).toList());
        concerns.read(new ShowCluster(), "cluster.title").ifPresent(this::cluster);
        ClusterPage.status(visit).ifPresent(this::site);
        visit.certificates().forEach(this::certificate);
        long unusable = visit.unusableCertificates();
        if (unusable > 0) {
            concerns.add(Severity.WARNING, PAGE, "attention.unusable", unusable);
        }
    }

    private Concern.Line line(Disk disk) {
        Words words = visit.words();
        return concerns.line(
                PAGE,
                "attention.disk.free",
                disk.node().orElse(words.text("attention.this-server")),
                words.size(disk.free()),
                words.size(disk.size()));
    }

    private void certificate(String name, Duration left) {
        Instant end = visit.words().now().plus(left);
        if (left.isPositive()) {
            Severity severity = left.compareTo(CERTIFICATE) < 0 ? Severity.WARNING : Severity.FINE;
            concerns.add(severity, PAGE, "attention.certificate." + name, end);
        } else {
            concerns.add(Severity.URGENT, PAGE, "attention.expired." + name, end);
        }
    }

    private void cluster(ClusterState cluster) {
        if (cluster.health().refusal().isPresent()) {
            concerns.add(Severity.URGENT, PAGE, "attention.no-mail");
        } else if (!ClusterPage.isWell(cluster)) {
            concerns.add(Severity.URGENT, PAGE, "attention.cluster");
        }
        if (cluster.lastBackup().isPresent()) {
            Instant begun = cluster.lastBackup().get();
            Severity severity = concerns.isWithin(BACKUP, begun) ? Severity.FINE : Severity.WARNING;
            concerns.add(severity, PAGE, "attention.backup", begun);
        } else if (cluster.store().responds()) {
            concerns.add(Severity.WARNING, PAGE, "attention.no-backup");
        }
    }

    private void site(SiteStatus site) {
        if (site.standby().isPresent() && !site.isFollowed()) {
            concerns.add(Severity.WARNING, PAGE, "attention.standby");
        }
        for (var due : site.rescuesDue()) {
            concerns.add(Severity.URGENT, PAGE, "attention.rescue", due.id(), due.replaced());
        }
        if (site.suspended()) {
            concerns.add(Severity.WARNING, "/administrators", "attention.suspended");
        }
    }
}
