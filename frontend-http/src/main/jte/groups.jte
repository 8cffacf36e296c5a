@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.GroupName
@import io.culver.model.LoginName
@import io.culver.node.admin.group.AddToGroup
@import io.culver.node.admin.group.DeleteGroup
@import io.culver.node.admin.group.ListGroups
@import io.culver.node.admin.group.RemoveFromGroup
@import java.util.List
@import java.util.Optional
@param Visit v
@param Words t
@param Optional<GroupName> group
@param List<LoginName> addresses
@param ListGroups.Page page
@template.part.page(v, title = "groups.title", lead = group.map(it -> t.say("groups.users", it)).orElse(t.say("groups.lead")), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.groups())
                @if(!page.abandoned().contains(it))<li class="list-group-item"><a href="${Link.to("/groups", "group", it)}">${t.name(it)}</a></li>@endif
            @endfor
            @for(var it : page.abandoned())
                <li class="list-group-item"><a href="${Link.to("/groups", "group", it)}">${t.name(it)}</a>: ${t.say(page.groups().contains(it) ? "groups.gone" : "groups.empty")}</li>
            @endfor
            @for(var it : page.users())
                @template.part.removable(v, t.name(it), Link.to("/groups/remove", "group", group, "removed", it), it.value(), v.administers(RemoveFromGroup.class))
            @endfor
            @if(page.hiddenUsers() > 0)<li class="list-group-item">${t.text("groups.others")}</li>@endif
            @if(group.isPresent() && page.users().isEmpty() && page.hiddenUsers() == 0 && page.next().isEmpty() && !v.form().has("after"))
                @template.part.removable(v, t.say("groups.abandoned"), Link.to("/groups/delete", "group", group), null, v.administers(DeleteGroup.class), "groups.delete")
            @endif
        </ul>
        @if(page.groups().isEmpty() && page.abandoned().isEmpty() && page.users().isEmpty() && page.hiddenUsers() == 0)@template.part.empty(v, "sharing.none")@endif
        @template.part.more(v, page.next(), Link.to("/groups", "group", group))
    </div>
    @if(v.administers(AddToGroup.class))
        @template.part.card(v, "groups.add", content = @`
            <form class="card-body narrow" method="post" action="${Link.to("/groups/add", "group", group)}">
                @template.part.input(v, name = "name", label = "groups.name", required = true, value = group.map(GroupName::value).orElse(""))
                @template.part.input(v, name = "user", label = "login.name", required = true)
                <button class="btn btn-primary">${t.text("page.add")}</button>
            </form>
        `)
    @endif
    @if(group.isPresent())@template.part.addresses(v, group.get(), addresses)@endif
`)
