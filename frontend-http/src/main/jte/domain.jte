@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Amounts
@import io.culver.http.console.text.Words
@import io.culver.model.LoginName
@import io.culver.node.admin.domain.ChangeDomain
@import io.culver.node.admin.domain.RemoveDomain
@import io.culver.node.admin.domain.ShowDomain
@import io.culver.node.admin.domain.ShowDomainAudit
@import java.util.List
@param Visit v
@param Words t
@param ShowDomain.Shown shown
@param List<LoginName> support

!{var domain = shown.domain();}
@template.part.page(v, title = "domains.name", heading = t.name(domain.domain()), content = @`
    @if(domain.suspended())@template.part.suspension(v, domain)@endif
    <div class="card">
        <dl class="facts card-body">
            @if(domain.displayName().isPresent())
                <div><dt>${t.text("domains.display-name")}</dt><dd>${t.name(domain.displayName().get())}</dd></div>
            @endif
            <div>
                <dt>${t.text("accounts.title")}</dt>
                <dd>@template.part.usage(v, domain.accounts(), domain.maxAccounts(), false, "accounts.title")</dd>
            </div>
            @if(domain.allottedStorage().isPresent())
                <div>
                    <dt>${t.text("domain.allotted")}</dt>
                    <dd>@template.part.usage(v, domain.allottedStorage().get(), domain.maxStorage(), true, "domain.allotted")</dd>
                </div>
            @endif
            @if(!shown.administrators().isEmpty())
                <div><dt>${t.text("administrators.title")}</dt><dd>${t.name(shown.administrators())}</dd></div>
            @endif
        </dl>
        @if(domain.counting())
            @template.part.empty(v, "domain.counting")
        @endif
        <div class="card-footer buttons column-gap-4">
            <a href="${Link.to("/accounts", "domain", domain.domain())}">${t.text("domain.accounts")}</a>
            @if(v.administers(ShowDomainAudit.class))<a href="${Link.to("/domains/audit", "domain", domain.domain())}">${t.text("domain.audit")}</a>@endif
        </div>
    </div>
    @if(v.administers(ChangeDomain.class))
        @template.part.card(v, "domain.settings", content = @`
            <form class="card-body" method="post" action="${Link.to("/domains/change", "domain", domain.domain())}">
                <div class="narrow">
                    @template.part.input(v, name = "displayName", label = "domains.display-name", isStored = true, value = domain.displayName().orElse(""))
                </div>
                <p class="details mb-2">${t.text("domain.standard")}</p>
                <div class="row">
                    <div class="col-md">@template.part.standard(v, "storage", domain.storage())</div>
                    <div class="col-md">@template.part.standard(v, "messages", domain.messages())</div>
                    <div class="col-md">@template.part.standard(v, "mailboxes", domain.mailboxes())</div>
                </div>
                @if(v.caller().get().domains().isEmpty())
                    <p class="details mb-2">${t.text("domain.limits")}</p>
                    <div class="row">
                        <div class="col-md-4">
                            @template.part.input(v, name = "maxAccounts", label = "domain.max-accounts",
                                isStored = true, value = domain.maxAccounts().map(String::valueOf).orElse(""))
                        </div>
                        <div class="col-md-4">
                            @template.part.input(v, name = "maxStorage", label = "domain.max-storage",
                                isStored = true, value = domain.maxStorage().map(Amounts::size).orElse(""))
                        </div>
                    </div>
                @endif
                <button class="btn btn-primary">${t.text("page.save")}</button>
            </form>
            @if(v.administers(RemoveDomain.class))
                <div class="card-footer">@template.part.button(v, Link.to("/domains/remove", "domain", domain.domain()), "domain.remove")</div>
            @endif
        `)
        @template.part.support(v, domain.domain(), support)
        @template.part.brand(v, domain.domain(), shown.brand())
        @if(!domain.suspended())@template.part.suspension(v, domain)@endif
    @endif
`)
