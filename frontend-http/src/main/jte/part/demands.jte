@import io.culver.http.console.frame.Visit
@import io.culver.node.admin.login.DemandPassword
@import io.culver.node.admin.login.DemandSignOn
@import io.culver.node.admin.login.ShowDemands
@param Visit v
@param ShowDemands.Shown demands
@param boolean hasPassword
@param String action = "/security/demand"

!{var t = v.words();}
@if(!v.isOwn() && (hasPassword || demands.signOn().isPresent()))
    @template.part.card(v, "demand.title", content = @`
        <ul class="list-group list-group-flush">
            @if(hasPassword)
                !{var isDemanded = demands.password().isPresent();}
                <li class="list-group-item entry">
                    <div>
                        ${demands.password().map(it -> t.say("demand.password", it)).orElse(t.say("demand.no-password"))}
                        <div class="details">${t.text("demand.programs")}</div>
                    </div>
                    @if(v.may(DemandPassword.class))
                        @template.part.button(v, action = v.action(action, "state", isDemanded ? "off" : "on"),
                            label = isDemanded ? "demand.waive" : "demand.make", kind = "outline-primary")
                    @endif
                </li>
            @endif
            @if(demands.signOn().isPresent())
                @template.part.removable(v, t.say("demand.sign-on", demands.signOn().get()),
                    v.action(action, "sign-on", "yes", "state", "off"), null, v.may(DemandSignOn.class), "demand.waive-sign-on")
            @endif
        </ul>
    `)
@endif
