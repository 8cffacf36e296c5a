@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.feature.hold.ListHolds
@import java.util.Optional
@param Visit v
@param Words t
@param ListHolds.Page page

@template.part.page(v, title = "holds.title", lead = t.say("holds.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.matters())
                <li class="list-group-item">
                    <a href="${Link.to("/holds", "matter", it.matter())}">${t.name(it.matter())}</a>
                    @if(it.requests() > 0)@template.part.badge(v, "holds.waiting", "warning")@endif
                    @if(it.oversized() > 0)@template.part.badge(v, "holds.oversized", "warning")@endif
                    <div class="details">
                        <span>${t.say("holds.opened", it.opened())}</span>
                        <span>${t.say("holds.counts", it.accounts(), it.released())}</span>
                    </div>
                </li>
            @endfor
        </ul>
        @if(page.matters().isEmpty())@template.part.empty(v, "holds.none")@endif
        @template.part.more(v, page.next(), "/holds")
    </div>
    @template.part.placing(v, Optional.empty())
`)
