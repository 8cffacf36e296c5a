@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.frame.access.AddAdministrator
@import io.culver.node.frame.access.ListAdministrators
@import io.culver.node.frame.access.RemoveAdministrator
@import io.culver.node.frame.api.Right
@import java.util.List
@param Visit v
@param Words t
@param ListAdministrators.Page page
@param List<Right> rights

@template.part.page(v, title = "administrators.title", lead = t.say("administrators.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.administrators())
                <li class="list-group-item entry">
                    <div>
                        ${t.name(it.name())}
                        @template.part.stopped(v, it.ended(), it.suspended())
                        <div class="details">
                            <span>${it.domains().isEmpty() ? t.say("administrators.all-domains") : t.name(it.domains())}</span>
                            @if(it.support())<span>${t.text("administrators.support")}</span>@endif
                            @if(it.readOnly())<span>${t.text("administrators.read-only")}</span>@endif
                            @if(it.readOnly() && it.content())<span>${t.text("administrators.content")}</span>@endif
                            @for(var right : it.chosenRights())<span>${t.text("right", right)}</span>@endfor
                            @if(it.officer())<span>${t.text("right.holds")}</span>@endif
                            @if(!it.networks().isEmpty())<span>${t.say("app-passwords.networks", it.networks())}</span>@endif
                            @if(it.expires().isPresent())<span>${t.say("page.until", it.expires().get())}</span>@endif
                            @if(it.maker().isPresent())<span>${t.say("administrators.maker", it.maker().get())}</span>@endif
                        </div>
                    </div>
                    @if(v.administers(RemoveAdministrator.class))
                        @template.part.button(v, Link.to("/administrators/remove", "administrator", it.name()), "page.remove", it.name().value())
                    @endif
                </li>
            @endfor
        </ul>
        @template.part.more(v, page.next(), "/administrators")
    </div>
    @if(v.administers(AddAdministrator.class))
        @template.part.card(v, "administrators.add", content = @`
            <form class="card-body narrow" method="post" action="/administrators/add">
                @template.part.input(v, name = "name", label = "administrators.name", required = true)
                @template.part.input(v, name = "domains", label = "administrators.domains")
                @template.part.input(v, name = "expires", label = "page.expires", type = "date")
                @template.part.check(v, "support", "administrators.is-support")
                @template.part.check(v, "readOnly", "administrators.is-read-only")
                <details class="mb-3">
                    <summary class="mb-2">${t.text("administrators.chosen")}</summary>
                    @for(var it : rights)@template.part.check(v, Words.key("right", it), Words.key("right", it))@endfor
                    @template.part.input(v, name = "networks", label = "administrators.networks")
                </details>
                <button class="btn btn-primary">${t.text("page.add")}</button>
            </form>
        `)
    @endif
`)
