package io.culver.node;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.AccountTables;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.MailTables;
import io.culver.node.admin.attention.AttentionSections;
import io.culver.node.admin.domain.DomainSections;
import io.culver.node.admin.figures.FigureSections;
import io.culver.node.admin.listing.ListingSections;
import io.culver.node.admin.recipient.RecipientSections;
import io.culver.node.admin.sender.SenderSections;
import io.culver.node.admin.sieve.SendingSections;
import io.culver.node.feature.backup.BackupSections;
import io.culver.node.feature.hold.store.HoldSections;
import io.culver.node.feature.jmap.push.PushSections;
import io.culver.node.feature.notice.NoticeSections;
import io.culver.node.feature.past.PastSections;
import io.culver.node.feature.standby.store.SiteSections;
import io.culver.node.feature.transfer.TransferSections;
import io.culver.node.feature.webhook.feed.EventSections;
import io.culver.node.frame.access.AccessSections;
import io.culver.node.frame.audit.TrailSections;
import io.culver.node.frame.file.FileSections;
import io.culver.node.frame.task.TaskSections;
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
                                    RecipientSections.ALL,
                                    SendingSections.ALL,
                                    SenderSections.ALL,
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
