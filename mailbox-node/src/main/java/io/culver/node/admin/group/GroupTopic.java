package io.culver.node.admin.group;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.hosting.GroupAddresses;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.ListIndex;
import io.culver.node.frame.api.Topic;
import java.util.List;
import java.util.Map;

/** Groups of users. */
public record GroupTopic(
        Access access,
        GroupAddresses addresses,
        GroupErasure erasure,
        ForgottenGroups forgotten,
        ListIndex index)
        implements Topic {
    public static final Commands<GroupTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddToGroup.class,
                            ListGroups.class,
                            RemoveFromGroup.class,
                            DeleteGroup.class,
                            AddGroupAddress.class,
                            ListGroupAddresses.class,
                            ShowAddress.class,
                            RemoveGroupAddress.class),
                    Map.of(
                            "group",
                            "Manages groups of users, with which mailboxes are shared.",
                            "group address",
                            "Makes a group a distribution list."));

    public static GroupTopic of(MailboxService core, Access access) {
        var erasure =
                new GroupErasure(
                        core.accounts().accounts(),
                        core.accounts().store().directory(),
                        core.accounts().caches().addresses(),
                        MailboxTopic.givenShares(core));
        Accounts accounts = core.accounts().accounts();
        var forgotten =
                new ForgottenGroups(
                        accounts, erasure.directory(), core.accounts().standings(), erasure);
        accounts.deletion().onReopening(erasure::catchUp);
        accounts.sourceGroups().guardBy(forgotten::admits);
        core.mail().identifiers().onNewGroup(accounts.groupTimes()::founded);
        return new GroupTopic(
                access,
                core.accounts().caches().addresses(),
                erasure,
                forgotten,
                new ListIndex(
                        "group-index",
                        core.accounts().store().registry(),
                        core.accounts().accounts().groups()::fillIndex));
    }

    @Override
    public List<Round> rounds() {
        return List.of(index.round());
    }
}
