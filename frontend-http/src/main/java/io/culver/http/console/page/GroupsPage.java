package io.culver.http.console.page;

import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.admin.group.AddGroupAddress;
import io.culver.node.admin.group.AddToGroup;
import io.culver.node.admin.group.DeleteGroup;
import io.culver.node.admin.group.ListGroupAddresses;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.admin.group.RemoveFromGroup;
import io.culver.node.admin.group.RemoveGroupAddress;
import io.culver.node.frame.api.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Groups with their users and addresses. A group is listed while it has users, shares or addresses.
 */
final class GroupsPage {
    static final List<Route> ROUTES =
            List.of(
                    Route.get("/groups", GroupsPage::show),
                    Route.post("/groups/add", GroupsPage::add, GroupsPage::show),
                    Route.post(
                            "/groups/remove",
                            visit -> change(visit, "group", "removed", RemoveFromGroup::new),
                            GroupsPage::show),
                    Route.post(
                            "/groups/delete",
                            Confirmation.before("group", "group", GroupsPage::delete),
                            GroupsPage::show),
                    Route.post(
                            "/groups/add-address",
                            visit -> change(visit, "group", "address", AddGroupAddress::new),
                            GroupsPage::show),
                    Route.post(
                            "/groups/remove-address",
                            Confirmation.before(
                                    "group-address", "removed", GroupsPage::removeAddress),
                            GroupsPage::show));

    private GroupsPage() {}

    private static Response show(Visit visit) {
        Optional<GroupName> group = visit.form().optional("group", GroupName.class);
        return visit.show(
                "groups",
                Map.of(
                        "group",
                        group,
                        "addresses",
                        group.map(it -> visit.run(new ListGroupAddresses(it)).addresses())
                                .orElse(List.of()),
                        "page",
                        visit.run(
                                new ListGroups(
                                        group, visit.form().text("after"), Optional.empty()))));
    }

    private static Response add(Visit visit) {
        boolean keepsShares = visit.form().has("confirmed");
        try {
            return change(
                    visit,
                    "name",
                    "user",
                    (group, user) -> new AddToGroup(group, user, keepsShares));
        } catch (MailException refusal) {
            if (!refusal.has(Cause.FORGOTTEN_GROUP)) {
                throw refusal;
            }
            return Confirmation.ask(
                    visit,
                    visit.words()
                            .say(
                                    "confirm.group-forgotten",
                                    visit.form().all("name", String.class)));
        }
    }

    private static Response delete(Visit visit) {
        visit.run(new DeleteGroup(visit.form().requiredTyped("group", GroupName::parse)));
        return visit.done("/groups", "saved");
    }

    private static Response removeAddress(Visit visit) {
        return change(visit, "group", "removed", RemoveGroupAddress::new);
    }

    private static Response change(
            Visit visit,
            String groupField,
            String userField,
            BiFunction<GroupName, LoginName, Operation<?, ?>> operation) {
        GroupName group = visit.form().requiredTyped(groupField, GroupName::parse);
        Object result =
                visit.run(
                        operation.apply(
                                group, visit.form().requiredTyped(userField, LoginName::new)));
        boolean inherits = result instanceof AddToGroup.Added added && added.inherits();
        return Response.seeOther(
                Link.to("/groups", "group", group, "done", inherits ? "group-inherits" : "saved"));
    }
}
