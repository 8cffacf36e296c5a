@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.AccountsPage
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.node.account.AddAccounts
@import io.culver.node.listing.ListedAccount
@param Visit v
@param Words t
@param Listing<ListedAccount> accounts = null

@template.part.page(v, title = "accounts.title", content = @`
    @if(v.administers(AddAccounts.class))
        <p><a class="btn btn-primary" href="/accounts/add">${t.text("accounts.add")}</a></p>
    @endif
    <form class="card card-body" action="/accounts">
        <div class="row align-items-end">
            <div class="col-md">@template.part.choice(v, "filter", "accounts.filter", AccountsPage.Filter.values())</div>
            <div class="col-md">@template.part.input(v, name = "domain", label = "domains.name", value = v.form().entered("domain"))</div>
            <div class="col-md-auto mb-md-3"><button class="btn btn-outline-primary">${t.text("page.show")}</button></div>
        </div>
    </form>
    @if(accounts != null)
        <div class="card">
            <ul class="list-group list-group-flush">
                @for(var it : accounts.entries())
                    <li class="list-group-item entry">
                        <div>
                            <a href="${Link.to("/account", "account", it.account())}">${t.name(it.account())}</a>
                            <div class="details">
                                <span>${it.lastLogin().map(at -> t.say("devices.last-login", at)).orElse(t.say("accounts.no-login"))}</span>
                                @if(it.messages().isPresent())<span>${t.say("accounts.messages", it.messages().get().used())}</span>@endif
                                @if(it.disabled())<span>${t.text("account.disabled")}</span>@endif
                            </div>
                        </div>
                        @if(it.storage().isPresent())
                            <div class="usage">
                                @template.part.usage(v, it.storage().get().used(), it.storage().get().limit(), true, "usage.storage")
                            </div>
                        @endif
                    </li>
                @endfor
            </ul>
            @if(accounts.entries().isEmpty())
                @template.part.empty(v, accounts.next().isPresent() ? "accounts.none-yet" : "accounts.none")
            @endif
            @template.part.more(v, accounts.next(), Link.to("/accounts", "filter", v.form().text("filter"), "domain", v.form().text("domain")))
        </div>
    @endif
`)
