@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.ReceiversPage
@import io.culver.http.console.text.Words
@import io.culver.node.feature.webhook.AddReceiver
@import io.culver.node.feature.webhook.ListReceivers
@param Visit v
@param Words t
@param ListReceivers.All page
!{var domains = v.caller().get().domains();}
@template.part.page(v, title = "receivers.title", lead = t.say("receivers.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.receivers())
                <li class="list-group-item">
                    <a href="${ReceiversPage.link("show", it)}">${t.name(it.name())}</a>
                    @template.part.stopped(v, it.ended(), it.suspended())
                    <div class="details">
                        <span>${it.domain().map(t::name).orElse(t.say("administrators.all-domains"))}</span>
                        <span>${it.address().map(t::name).orElse(t.say("receivers.fetches"))}</span>
                    </div>
                </li>
            @endfor
        </ul>
        @if(page.receivers().isEmpty())@template.part.empty(v, "sharing.none")@endif
        @template.part.more(v, page.next(), "/receivers")
    </div>
    @if(v.administers(AddReceiver.class))
        @template.part.card(v, "receivers.add", content = @`
            <form class="card-body narrow" method="post" action="/receivers/add">
                @template.part.input(v, name = "name", label = "receivers.name", required = true)
                @template.part.input(v, name = "domain", label = "domains.name", required = !domains.isEmpty(), value = domains.isEmpty() ? "" : domains.getFirst().value())
                @template.part.input(v, name = "address", label = "receivers.address", type = "url")
                <fieldset class="d-flex flex-wrap column-gap-3">
                    <legend class="fs-6">${t.text("receivers.kinds")}</legend>
                    @for(var it : ReceiversPage.KINDS)@template.part.check(v, "kind-" + it, "receivers.kind." + it)@endfor
                </fieldset>
                <button class="btn btn-primary">${t.text("page.add")}</button>
            </form>
        `)
    @endif
`)
