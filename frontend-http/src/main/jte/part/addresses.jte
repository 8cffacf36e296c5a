@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.model.GroupName
@import io.culver.model.LoginName
@import io.culver.node.admin.group.AddGroupAddress
@import java.util.List
@param Visit v
@param GroupName group
@param List<LoginName> addresses

!{var t = v.words();}
@template.part.card(v, "groups.addresses", content = @`
    <ul class="list-group list-group-flush">
        @for(var it : addresses)
            @template.part.removable(v, t.name(it), Link.to("/groups/remove-address", "group", group, "removed", it), it.value(), v.administers(AddGroupAddress.class))
        @endfor
    </ul>
    @if(addresses.isEmpty())@template.part.empty(v, "groups.no-address")@endif
    @if(v.administers(AddGroupAddress.class))
        <form class="card-body narrow" method="post" action="${Link.to("/groups/add-address", "group", group)}">
            @template.part.input(v, name = "address", label = "groups.address", required = true,
                value = addresses.isEmpty() && group.value().contains("@") ? group.value() : "")
            <button class="btn btn-primary">${t.text("groups.address.add")}</button>
        </form>
    @endif
`)
