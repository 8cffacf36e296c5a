@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Amounts
@import io.culver.http.console.text.Words
@import io.culver.model.MailServers
@import io.culver.node.admin.account.AccountQuota
@import io.culver.node.admin.account.ChangeQuota
@import io.culver.node.admin.account.ShowAccount
@import io.culver.node.admin.login.ListLogins
@import io.culver.node.admin.login.ListSessions
@import io.culver.node.admin.login.RemoveSecondFactor
@import io.culver.node.admin.login.ShowDemands
@import io.culver.node.admin.login.ShowSecondFactor
@import io.culver.node.feature.past.HistoryChange
@import java.util.List
@import java.util.Map
@import java.util.Optional
@import java.util.stream.Stream
@param Visit v
@param Words t
@param ShowAccount.Shown account
@param Optional<MailServers> servers
@param Optional<ShowSecondFactor.Shown> factor
@param Optional<ShowDemands.Shown> demands
@param List<ListLogins.Alarm> alarms
@param ListSessions.Listed sessions
@param List<HistoryChange> changes

@template.part.page(v, title = "account.title", heading = v.isOwn() ? null : t.name(account.account()), content = @`
    @if(account.mail() != ShowAccount.MailState.OPEN)
        <div class="alert alert-warning">${t.text("account.mail", account.mail())}</div>
    @endif
    @if(Stream.concat(account.storage().stream(), account.messages().stream()).anyMatch(it -> Amounts.isFull(it.used(), it.limit())))
        <div class="alert alert-warning">${t.text("account.full")}</div>
    @endif
    @if(account.suspended())<div class="alert alert-warning">${t.text("suspension.on")}</div>@endif
    !{var state = account.suspended() ? "suspension.mark" : "account.enabled";}
    @template.part.alarms(v, alarms)
    <div class="card card-body">
        <dl class="facts">
            @if(account.person().isPresent())<div><dt>${t.text("manage.person")}</dt><dd>${t.name(account.person().get())}</dd></div>@endif
            <div><dt>${t.text("account.state")}</dt><dd>${t.text(account.disabled() ? "account.disabled" : state)}</dd></div>
            <div><dt>${t.text("account.last-login")}</dt><dd>${account.lastLogin().map(t::day).orElse(t.text("account.never"))}</dd></div>
            @if(factor.isPresent())
                <div><dt>${t.text("security.factor")}</dt><dd>${t.text(factor.get().required() ? "page.on" : "page.off")}</dd></div>
            @endif
            <div><dt>${t.text("account.retention")}</dt><dd>${t.span(account.retention())}</dd></div>
            @for(var it : List.of(Map.entry("usage.storage", account.storage()), Map.entry("usage.messages", account.messages()),
                    Map.entry("usage.mailboxes", account.mailboxes())))
                @if(it.getValue().isPresent())
                    !{var use = it.getValue().get();}
                    <div>
                        <dt>${t.text(it.getKey())}</dt>
                        <dd>@template.part.usage(v, use.used(), use.limit(), it.getKey().endsWith("storage"), it.getKey())</dd>
                    </div>
                @endif
            @endfor
            @if(!account.aliases().isEmpty())
                <div><dt>${t.text("account.aliases")}</dt><dd>${t.name(account.aliases())}</dd></div>
            @endif
        </dl>
    </div>
    @if(servers.isPresent())
        @template.part.card(v, "setup.title", content = @`
            <div class="card-body">
                <p>${t.text("setup.lead")}</p>
                <dl class="facts">
                    @for(var it : List.of(Map.entry("setup.imap", servers.get().imap()), Map.entry("setup.submission", servers.get().submission())))
                        !{var server = it.getValue();}
                        <div><dt>${t.text(it.getKey())}</dt><dd>${server.host()}:${server.port()}, ${server.startTls() ? "STARTTLS" : "TLS"}</dd></div>
                    @endfor
                </dl>
            </div>
            <div class="card-footer"><a href="${v.link("/account/profile")}">${t.text("setup.profile")}</a></div>
        `)
    @endif
    @template.part.sessions(v, sessions)
    @template.part.card(v, "account.changes", content = @`
        @template.part.changes(v, changes)
        <div class="card-footer"><a href="${v.link("/timeline/changes")}">${t.text("account.all-changes")}</a></div>
    `)
    @if(v.administers(ChangeQuota.class))
        @template.part.card(v, "account.settings", content = @`
            !{var limit = account.storage().flatMap(AccountQuota.Use::limit);}
            <div class="card-body row gy-3">
                <form class="col-md-6" method="post" action="${v.action("/account/quota")}">
                    @template.part.input(v, name = "storage", label = "account.quota", isStored = true,
                        value = account.standardStorage() || account.storage().isEmpty() ? "" : limit.map(Amounts::size).orElse("unlimited"))
                    @if(account.storage().isPresent())
                        <p>${t.say(account.standardStorage() ? "account.quota.standard" : "account.quota.own",
                            limit.map(t::size).orElse(t.text("audit.word.unlimited")))}</p>
                    @endif
                    <button class="btn btn-outline-primary">${t.text("account.quota.save")}</button>
                </form>
                @if(!v.isOwn())
                    <form class="col-md-6" method="post" action="${v.action("/account/password")}">
                        @template.part.input(v, name = "new", label = "security.new", type = "password", required = true, autocomplete = "new-password")
                        @template.part.input(v, name = "repeated", label = "security.repeated", type = "password", required = true,
                            autocomplete = "new-password")
                        <p>${t.text("security.revokes")}</p>
                        <button class="btn btn-outline-primary">${t.text("security.change")}</button>
                    </form>
                @endif
            </div>
            @if(!v.isOwn())
                <div class="card-footer buttons">
                    @if(factor.isPresent() && factor.get().required() && v.may(RemoveSecondFactor.class))
                        @template.part.button(v, v.action("/security/remove"), "security.remove")
                    @endif
                    @if(account.disabled())
                        @template.part.button(v, action = v.action("/account/enable"), label = "account.enable", kind = "outline-primary")
                    @else
                        @template.part.button(v, v.action("/account/disable"), "account.disable")
                    @endif
                </div>
            @endif
        `)
        @if(demands.isPresent())
            @template.part.demands(v, demands.get(), account.hasPassword(), "/security/demand?overview=yes")
        @endif
        @template.part.manage(v, account)
    @endif
`)
