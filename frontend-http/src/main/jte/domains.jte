@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.node.admin.domain.AddDomain
@import io.culver.node.admin.domain.Domain
@param Visit v
@param Words t
@param Listing<Domain> domains

@template.part.page(v, title = "domains.title", lead = t.say("domains.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : domains.entries())
                <li class="list-group-item entry">
                    <div>
                        <a href="${Link.to("/domains/show", "domain", it.domain())}">${t.name(it.domain())}</a>
                        @if(it.suspended())<span class="badge text-bg-warning">${t.text("suspension.mark")}</span>@endif
                        <div class="details">${it.displayName().map(t::name).orElse(null)}</div>
                    </div>
                    <div class="usage">
                        ${t.text("accounts.title")}: @template.part.usage(v, it.accounts(), it.maxAccounts(), false, "accounts.title")
                    </div>
                </li>
            @endfor
        </ul>
        @if(domains.entries().isEmpty())
            @template.part.empty(v, "domains.none")
        @endif
        @template.part.more(v, domains.next(), "/domains")
    </div>
    @if(v.administers(AddDomain.class))
        @template.part.card(v, "domains.add", content = @`
            <form class="card-body narrow" method="post" action="/domains/add">
                @template.part.input(v, name = "domain", label = "domains.name", required = true)
                @template.part.input(v, name = "displayName", label = "domains.display-name")
                <button class="btn btn-primary">${t.text("page.add")}</button>
            </form>
        `)
    @endif
`)
