package io.culver.node;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.AccountTables;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.MailTables;
import io.culver.node.access.AccessSections;
import io.culver.node.attention.AttentionSections;
import io.culver.node.backup.BackupSections;
import io.culver.node.domain.DomainSections;
import io.culver.node.event.feed.EventSections;
import io.culver.node.figures.FigureSections;
import io.culver.node.file.FileSections;
import io.culver.node.hold.store.HoldSections;
import io.culver.node.jmap.push.PushSections;
import io.culver.node.jmap.send.SendingSections;
import io.culver.node.listing.ListingSections;
import io.culver.node.notice.NoticeSections;
import io.culver.node.past.PastSections;
import io.culver.node.site.store.SiteSections;
import io.culver.node.task.TaskSections;
import io.culver.node.trail.TrailSections;
import io.culver.node.transfer.TransferSections;
import io.culver.storage.catalogue.Catalogue;
import java.util.List;

/** All that a mailbox node stores, as its core and its topics declare it. ADR 0083 */
public final class NodeCatalogue {
    public static final Catalogue ALL =
            new Catalogue(
                    joined(List.of(MailTables.ALL, AccountTables.ALL)),
                    joined(
                            List.of(
                                    AccountSections.ALL,
                                    CoreSections.ALL,
                                    AccessSections.ALL,
                                    TrailSections.ALL,
                                    AttentionSections.ALL,
                                    BackupSections.ALL,
                                    DomainSections.ALL,
                                    EventSections.ALL,
                                    FigureSections.ALL,
                                    FileSections.ALL,
                                    HoldSections.ALL,
                                    PushSections.ALL,
                                    SendingSections.ALL,
                                    ListingSections.ALL,
                                    NoticeSections.ALL,
                                    PastSections.ALL,
                                    SiteSections.ALL,
                                    TaskSections.ALL,
                                    TransferSections.ALL)));

    private NodeCatalogue() {}

    private static <T> List<T> joined(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).toList();
    }
}
