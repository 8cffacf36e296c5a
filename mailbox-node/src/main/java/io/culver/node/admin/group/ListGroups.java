package io.culver.node.admin.group;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.NameList;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A group belongs to the domain after its @. One that does not exist has no users. */
@Description(
        name = "group list",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        text = "Lists all groups, or the users in one.")
public record ListGroups(
        @Argument(label = "GROUP", text = "The group whose users are listed.")
                Optional<GroupName> group,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<GroupTopic, ListGroups.Page>, Paged {

    /**
     * Either groups or users, in the order of their names.
     *
     * @param abandoned groups with shares or addresses whose users are all gone; one is also among
     *     {@code groups} while it lists such users
     * @param hiddenUsers how many users of the group are outside the caller's domains
     */
    public record Page(
            List<GroupName> groups,
            List<LoginName> users,
            Optional<String> next,
            List<GroupName> abandoned,
            long hiddenUsers) {
        public Page(
                List<GroupName> groups,
                List<LoginName> users,
                Optional<String> next,
                List<GroupName> abandoned) {
            this(groups, users, next, abandoned, 0);
        }
    }

    @Override
    public Audit audit() {
        return group.map(Audit.of("list-group")::withGroup).orElse(Audit.of("list-groups"));
    }

    @Override
    public Page run(Call<GroupTopic> on) {
        Access access = on.topic().access();
        Groups groups = on.accounts().groups();
        Predicate<LoginName> isWanted =
                it -> access.has(on.caller(), it) && it.value().compareTo(after.orElse("")) > 0;
        if (group.isPresent()) {
            Map<AccountId, LoginName> members = groups.accounts(group.get());
            long hidden =
                    members.entrySet().stream()
                            .filter(it -> !access.has(on.caller(), it.getValue()))
                            .filter(it -> on.directory().findDeletion(it.getKey()).isEmpty())
                            .count();
            List<LoginName> users =
                    members.entrySet().stream()
                            .filter(it -> isWanted.test(it.getValue()))
                            .sorted(Comparator.comparing(it -> it.getValue().value()))
                            // A deleted account stays in its groups, and another may have its name.
                            .filter(it -> on.directory().findDeletion(it.getKey()).isEmpty())
                            .map(Map.Entry::getValue)
                            .limit(pageSize())
                            .toList();
            return new Page(List.of(), users, next(users), List.of(), hidden);
        }
        return pageOfGroups(on);
    }

    private Page pageOfGroups(Call<GroupTopic> on) {
        List<GroupName> listed = new ArrayList<>();
        List<GroupName> abandoned = new ArrayList<>();
        Iterator<GroupName> all =
                candidates(on)
                        .filter(it -> on.topic().access().has(on.caller(), it.identifier()))
                        .iterator();
        while (all.hasNext()) {
            GroupName it = all.next();
            if (on.accounts().groups().isListed(it)) {
                listed.add(it);
                if (on.topic().forgotten().isAbandoned(it)) {
                    abandoned.add(it);
                }
            } else if (on.topic().erasure().isAbandoned(it)) {
                abandoned.add(it);
            }
            if (Math.max(listed.size(), abandoned.size()) == pageSize()) {
                return new Page(listed, List.of(), Optional.of(it.identifier().value()), abandoned);
            }
        }
        return new Page(listed, List.of(), Optional.empty(), abandoned);
    }

    private Stream<GroupName> candidates(Call<GroupTopic> on) {
        Groups groups = on.accounts().groups();
        String last =
                after.map(it -> it.replaceFirst("^\\$", "")).orElse(""); // it is an identifier
        if (!on.topic().index().isComplete()) {
            return groups.everyName().filter(it -> NameList.ORDER.compare(it.value(), last) > 0);
        }
        if (on.caller().hasAllDomains()) {
            return groups.index().after(last).map(GroupName::new);
        }
        List<NameList> lists = new ArrayList<>();
        on.caller().domains().forEach(it -> lists.add(groups.indexOf(Optional.of(it))));
        boolean hasDefaultDomain = on.topic().access().has(on.caller(), new LoginName("any"));
        if (hasDefaultDomain) {
            lists.add(groups.indexOf(Optional.empty()));
        }
        return NameList.merged(lists, last).map(GroupName::new);
    }

    private Optional<String> next(List<LoginName> page) {
        return page.size() < pageSize() ? Optional.empty() : Optional.of(page.getLast().value());
    }

    @Override
    public void print(Page page, Output out) {
        page.groups().forEach(it -> out.line("%s", it));
        page.users().forEach(it -> out.line("%s", it));
        if (page.hiddenUsers() > 0) {
            out.note(
                    "Users outside your domains, who get its mail and shares, too: "
                            + page.hiddenUsers());
        }
        for (GroupName it : page.abandoned()) {
            String users = page.groups().contains(it) ? "only users who are gone" : "no users";
            out.note(
                    "%s has %s, but keeps shares or addresses until 'group delete'"
                            .formatted(it, users));
        }
    }
}
