@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.AccountTable
@import io.culver.http.console.page.Listing
@import io.culver.http.console.page.SeveralAccounts
@import io.culver.http.console.text.Words
@import io.culver.node.admin.account.AddAccounts
@import io.culver.node.frame.api.TextForms
@import io.culver.node.admin.listing.CountAccounts
@import io.culver.node.admin.listing.ListedAccount
@param Visit v
@param Words t
@param AccountTable table = null
@param CountAccounts.Counted total = null
@param Listing<ListedAccount> accounts = null
!{var mayChange = v.administers(AddAccounts.class);}
@template.part.page(v, title = "accounts.title", content = @`
    @if(mayChange)
        <p class="buttons">
            <a class="btn btn-primary" href="/accounts/add">${t.text("accounts.add")}</a>
            <a class="btn btn-outline-primary" href="/accounts/undelete">${t.text("accounts.undelete")}</a>
        </p>
    @endif
    <form class="card card-body" action="/accounts" role="search">
        <div class="row gx-3 align-items-end">
            <div class="col-md">@template.part.input(v, name = "q", label = "accounts.search", type = "search", value = v.form().entered("q"))</div>
            <div class="col-md">@template.part.choice(v, "filter", "accounts.filter", AccountTable.Filter.values())</div>
            <div class="col-md">@template.part.input(v, name = "domain", label = "domains.name", value = v.form().entered("domain"))</div>
            <div class="col-md-auto mb-md-3"><button class="btn btn-outline-primary">${t.text("page.show")}</button></div>
        </div>
    </form>
    @if(accounts != null)
        <form class="card" method="post" action="${table.link("/accounts/several", table.order())}">
            <div class="card-header entry">
                <h2>${t.say(total.exact() ? "accounts.total" : "accounts.at-least", total.accounts())}</h2>
                <a href="${table.link("/accounts/csv", table.order())}" download>${t.text("accounts.csv")}</a>
            </div>
            <table class="table accounts">
                <thead>
                <tr>
                    @for(var order : AccountTable.Order.values())
                        !{var title = t.text("accounts.order." + TextForms.format(order));}
                        <th>
                            @if(mayChange && order == AccountTable.Order.NAME)
                                <input id="tick-all" class="form-check-input fs-6 me-2" type="checkbox" aria-label="${t.text("accounts.tick-all")}"
                                       title="${t.text("accounts.tick-all")}" hidden>
                            @endif
                            @if(AccountTable.canSort(total) && order != table.order())<a href="${table.link("/accounts", order)}">${title}</a>@else${title}@endif
                        </th>
                    @endfor
                </tr>
                </thead>
                <tbody>
                @for(var it : accounts.entries())
                    <tr>
                        <th scope="row">
                            @if(mayChange)
                                <input class="form-check-input me-2" type="checkbox" name="ticked" value="${it.account().value()}" aria-label="${t.plain(it.account())}"
                                       checked="${v.form().all("ticked", String.class).contains(it.account().value())}">
                            @endif
                            <a href="${Link.to("/account", "account", it.account())}">${t.name(it.account())}</a>
                            @if(it.role().isPresent())@template.part.badge(v, Words.key("accounts.role", it.role().get()), "info")@endif
                            @if(it.disabled())@template.part.badge(v, "account.disabled")@endif
                            @if(AccountTable.isFull(it))@template.part.badge(v, "accounts.full", "danger")@endif
                            <div class="details">
                                @if(it.person().isPresent())<span>${t.name(it.person().get())}</span>@endif
                                @if(it.messages().isPresent())<span>${t.say("accounts.messages", it.messages().get().used())}</span>@endif
                                @if(it.aliases().size() > 3)
                                    <span>${t.say("accounts.aliases", it.aliases().subList(0, 2), it.aliases().size() - 2)}</span>
                                @elseif(!it.aliases().isEmpty())
                                    <span>${t.say("people.alias", it.aliases())}</span>
                                @endif
                            </div>
                        </th>
                        <td class="small">
                            @if(it.storage().isPresent())@template.part.usage(v, it.storage().get().used(), it.storage().get().limit(), true, "usage.storage")@endif
                        </td>
                        <td class="small">${it.lastLogin().map(t::day).orElse(t.text("account.never"))}</td>
                    </tr>
                @endfor
                </tbody>
            </table>
            @if(accounts.entries().isEmpty())
                @template.part.empty(v, accounts.next().isPresent() ? "accounts.none-yet" : "accounts.none")
            @elseif(mayChange)
                <div class="card-footer">
                    <div class="row gx-3 align-items-end">
                        <div class="col-md">
                            @template.part.select(v, "what", "accounts.action", options = @`
                                <option value="">${t.text("accounts.choose")}</option>
                                @for(var action : SeveralAccounts.Action.values())
                                    @template.part.option(v, "what", TextForms.format(action), t.text("accounts.action", action))
                                @endfor
                            `)
                        </div>
                        <div class="col-md">@template.part.input(v, name = "storage", label = "accounts.quota")</div>
                        <div class="col-md-auto mb-3"><button class="btn btn-outline-primary">${t.text("accounts.apply")}</button></div>
                    </div>
                </div>
            @endif
            @template.part.more(v, accounts.next(), table.link("/accounts", table.order()))
        </form>
        @if(!AccountTable.canSort(total))<p class="details">${t.text("accounts.unsorted")}</p>@endif
    @endif
`)
