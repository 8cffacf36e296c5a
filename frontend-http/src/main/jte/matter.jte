@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.HoldsPage
@import io.culver.http.console.text.Words
@import io.culver.node.feature.hold.ReleaseHold
@import io.culver.node.feature.hold.ShowHold
@import java.util.List
@import java.util.Optional
@param Visit v
@param Words t
@param ShowHold.Shown shown
@param List<String> warnings

!{var mayChange = v.administers(ReleaseHold.class);}
!{var release = Link.to("/holds/release", "matter", shown.matter());}
@template.part.page(v, title = "holds.title", heading = t.name(shown.matter()), lead = t.say("holds.opened", shown.opened()), content = @`
    @for(var it : warnings)
        <div class="alert alert-warning" role="status">${t.text("holds.warning")} <span lang="en">${t.name(it)}</span></div>
    @endfor
    @if(!shown.requests().isEmpty())
        @template.part.card(v, "holds.requests", content = @`
            <ul class="list-group list-group-flush">
                @for(var it : shown.requests())@template.part.request(v, shown, it)@endfor
            </ul>
        `)
    @endif
    @template.part.card(v, "holds.names", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : shown.accounts())
                <li class="list-group-item entry">
                    <div>
                        ${t.name(it.account())}
                        @template.part.badge(v, Words.key("holds.state", it.state()))
                        @if(it.oversized())@template.part.badge(v, "holds.oversized", "warning")@endif
                        @if(it.daysLeft().isPresent())<div>${t.say("holds.days-left", it.daysLeft().get())}</div>@endif
                        @if(it.tooLate())<div class="text-danger-emphasis">${t.text("holds.too-late")}</div>@endif
                        @if(it.movedAway())<div class="text-danger-emphasis">${t.text("holds.moved")}</div>@endif
                        <div class="details">
                            <span>${it.keptFrom().map(from -> t.say("holds.kept-from", from)).orElse(t.say("holds.damaged"))}</span>
                            <span>${it.id()}</span>
                        </div>
                    </div>
                    @if(mayChange && it.released().isEmpty())
                        @template.part.button(v, Link.to(release, "id", it.id()), "holds.release", it.account().value())
                    @endif
                </li>
            @endfor
        </ul>
        @if(mayChange && shown.accounts().stream().filter(it -> it.released().isEmpty()).count() > 1)
            <div class="card-footer">@template.part.button(v, release, "holds.release-all")</div>
        @endif
    `)
    @if(mayChange)
        @template.part.card(v, "holds.find", content = @`
            <form class="card-body" method="post" action="${Link.to("/holds/search", "matter", shown.matter())}">
                <p>${t.text("holds.criteria")}</p>
                <div class="row row-cols-1 row-cols-md-2">
                    @template.part.input(v, name = "since", label = "holds.since", type = "date")
                    @template.part.input(v, name = "before", label = "holds.before", type = "date")
                    @template.part.input(v, name = "from", label = "holds.from")
                    @template.part.input(v, name = "to", label = "holds.to")
                    @template.part.input(v, name = "address", label = "holds.address")
                    @template.part.input(v, name = "custodians", label = "holds.custodians")
                    @template.part.input(v, name = "subject", label = "holds.subject")
                    @template.part.input(v, name = "text", label = "holds.text")
                </div>
                @template.part.check(v, "withDocuments", "holds.with-documents")
                <div class="buttons">
                    <button class="btn btn-primary">${t.text("holds.search")}</button>
                    <button class="btn btn-outline-primary" formaction="${Link.to("/holds/export", "matter", shown.matter())}">${t.text("holds.export")}</button>
                </div>
            </form>
        `)
    @endif
    @template.part.placing(v, Optional.of(shown.matter()))
    @template.part.card(v, "holds.actions", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : shown.actions().reversed())
                <li class="list-group-item">
                    ${t.text("holds.action", it.kind())}
                    <div class="details">
                        <span>${t.time(it.time())}</span>
                        @if(it.by().isPresent())<span>${t.say("holds.by", it.by().get())}</span>@endif
                        @if(it.request().isPresent())<span>${t.say("holds.request", it.request().get())}</span>@endif
                        @if(!it.accounts().isEmpty())<span>${t.name(HoldsPage.names(shown, it.accounts()))}</span>@endif
                    </div>
                </li>
            @endfor
        </ul>
    `)
`)
