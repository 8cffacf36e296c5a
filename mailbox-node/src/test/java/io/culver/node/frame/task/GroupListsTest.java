package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Pages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists of groups and administrators, before their indexes are filled and afterwards. */
@Tag("slow")
class GroupListsTest extends TaskFixture {
    private static final int MANY = 10_050;

    @Test
    void noListIsCut() throws IOException {
        TaskNode node = node("a");
        var ada =
                new SharingRecords.Owner(
                        node.user(ADA).account().orElseThrow(), new LoginName(ADA));
        Caller panel = node.administrator("panel", "a.example");
        SharingRecords records = store.accounts().sharing();
        for (int i = 0; i < MANY; i++) { // as version 0.3 writes them
            var group = new GroupName("g" + i + (i < 20 ? "@a.example" : "@b.example"));
            records.put(
                    new AccountId(new UUID(0, 2)),
                    new SharingRecords.Owner(SharingRecords.group(group), group.identifier()));
            records.put(SharingRecords.derived("users", group.value()), ada);
            records.put(
                    SharingRecords.derived("users", "g0@a.example"),
                    new SharingRecords.Owner(
                            new AccountId(new UUID(1, i)), new LoginName("user" + i)));
        }
        assertEquals(20, list(node, panel, Optional.empty(), 7).groups().size());
        List<GroupName> all = list(node, OPERATOR, Optional.empty(), 1000).groups();

        node.node.start();
        eventually(() ->
                Stream.of("group-index", "administrator-index")
                        .allMatch(it -> store.accounts().registry().find("store", it).isPresent()));

        assertEquals(MANY, all.size());
        assertEquals(all, list(node, OPERATOR, Optional.empty(), 1000).groups());
        node.run(panel, new AddToGroup(new GroupName("new@a.example"), ada.login()));
        assertEquals(21, list(node, panel, Optional.empty(), 7).groups().size());
        assertEquals(
                MANY + 1,
                list(node, OPERATOR, Optional.of(new GroupName("g0@a.example")), 1000)
                        .users()
                        .size());
        assertEquals(1, node.node.access().administrators().of(new DomainName("a.example")).size());
    }

    private static ListGroups.Page list(
            TaskNode node, Caller caller, Optional<GroupName> group, int limit) {
        return Pages.joined(
                new ListGroups(group, Optional.empty(), Optional.of(limit)),
                it -> node.run(caller, it));
    }
}
