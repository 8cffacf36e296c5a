@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.node.admin.listing.FindAccounts
@param Visit v
@param Words t
@param Listing<FindAccounts.Match> found = null

@template.part.page(v, title = "people.title", content = @`
    @template.part.search(v, "/people", "people.search")
    @if(found != null)
        <div class="card">
            <ul class="list-group list-group-flush">
                @for(var it : found.entries())
                    <li class="list-group-item">
                        <a href="${Link.to("/account", "account", it.account())}">${t.name(it.account())}</a>
                        <div class="details">
                            @if(!it.name().equals(it.account()))<span>${t.say("people.alias", it.name())}</span>@endif
                            @if(it.disabled())<span>${t.text("account.disabled")}</span>@endif
                        </div>
                    </li>
                @endfor
            </ul>
            @if(found.entries().isEmpty())
                @template.part.empty(v, found.next().isPresent() ? "accounts.none-yet" : "accounts.none")
            @endif
            @template.part.more(v, found.next(), Link.to("/people", "q", v.form().entered("q")))
        </div>
    @endif
`)
