@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Revocable
@import io.culver.http.console.text.Words
@import io.culver.node.admin.login.ShowDemands
@param Visit v
@param Words t
@param boolean keepsPassword
@param Revocable.Found found
@param ShowDemands.Shown demands

!{var ticked = v.form().all("ticked", String.class);}
@template.part.page(v, title = v.isOwn() ? "safety.lock-out" : "safety.lock-out-other", content = @`
    @if(keepsPassword)
        <p class="alert alert-warning">${t.text("lock-out.skipped")}</p>
    @endif
    <form method="post" action="${v.action("/safety/lock-out", "done", v.form().text("done"))}">
        @template.part.card(v, "lock-out.access", content = @`
            <p class="card-body mb-0">
                ${t.text(found.all().isEmpty() ? "lock-out.nothing" : "lock-out.tick")}
                @if(!found.isComplete())${t.text("lock-out.incomplete")}@endif
            </p>
            <ul class="list-group list-group-flush">
                @for(var it : found.all())
                    <li class="list-group-item">
                        <label class="d-flex gap-3 py-1">
                            <input class="form-check-input" type="checkbox" name="ticked" value="${it.id()}"
                                   checked="${ticked.contains(it.id())}" disabled="${!it.isAllowed()}">
                            <span>${it.text()}@if(!it.isAllowed()) <span class="details">${t.text("lock-out.not-allowed")}</span>@endif</span>
                        </label>
                    </li>
                @endfor
            </ul>
            @if(v.isOwn() && found.all().stream().anyMatch(Revocable::needsProof))
                <div class="card-body narrow">@template.part.proof(v, label = "lock-out.proof", required = false)</div>
            @endif
        `)
        @template.part.card(v, "lock-out.sessions", content = @`
            <div class="card-body">
                <p>${t.text("lock-out.disconnects")} ${t.text("lock-out.revokes")}</p>
                @if(v.look().singleSignOn())@template.part.provider(v, demands)@endif
                <button class="btn btn-primary">${t.text(found.all().isEmpty() ? "lock-out.end" : "lock-out.finish")}</button>
            </div>
        `)
    </form>
`)
