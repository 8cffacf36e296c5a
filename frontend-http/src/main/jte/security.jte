@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.admin.account.SetPassword
@import io.culver.node.frame.api.Caller
@import io.culver.node.admin.login.RemoveSecondFactor
@import io.culver.node.admin.login.ShowDemands
@import io.culver.node.admin.login.ShowSecondFactor
@param Visit v
@param Words t
@param boolean hasPassword
@param ShowDemands.Shown demands
@param ShowSecondFactor.Shown factor

@template.part.page(v, title = "security.title", content = @`
    @template.part.card(v, "security.factor", content = @`
        <div class="card-body">
            <p>${t.text(factor.codes() ? "security.factor.codes" : factor.required() ? "security.factor.required" : "security.factor.off")}</p>
            @if(factor.required() && v.may(RemoveSecondFactor.class))
                <details open="${!v.isOwn() || v.request().path().equals("/security/remove")}">
                    <summary class="mb-2">${t.text(v.isOwn() ? "security.turn-off" : "security.reset")}</summary>
                    <form class="narrow" method="post" action="${v.action("/security/remove")}">
                        @if(v.isOwn())
                            <input type="hidden" name="confirmed" value="yes">
                            @template.part.input(v, name = "password", label = "login.password", type = "password", required = true,
                                autocomplete = "current-password")
                            @template.part.input(v, name = "last-code", label = "security.code", required = factor.codes(),
                                autocomplete = "one-time-code")
                        @else
                            <p>${t.text("security.reset.warning")}</p>
                        @endif
                        <button class="btn btn-outline-danger">${t.text("security.remove")}</button>
                    </form>
                </details>
            @elseif(v.isOwn() && v.proof() == Caller.Proof.PASSWORD)
                <form method="post" action="${v.action("/security/begin")}">
                    <button class="btn btn-primary">${t.text("security.begin")}</button>
                </form>
            @endif
        </div>
    `)
    @if(v.may(SetPassword.class))
        @template.part.card(v, "login.password", content = @`
            @if(hasPassword || !v.isOwn())
                @template.part.password(v, v.action("/security/password"))
            @else
                @template.part.empty(v, "security.elsewhere")
            @endif
        `)
    @endif
    @template.part.demands(v, demands, hasPassword)
`)
