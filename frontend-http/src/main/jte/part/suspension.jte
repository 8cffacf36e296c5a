@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.node.admin.domain.Domain
@import io.culver.node.admin.domain.SuspendDomain
@param Visit v
@param Domain domain

!{var t = v.words();}
@if(domain.suspended())
    <div class="alert alert-warning">
        <p class="mb-2">${t.text("suspension.on")}</p>
        @if(v.administers(SuspendDomain.class))
            @template.part.button(v, action = Link.to("/domains/resume", "domain", domain.domain()), label = "suspension.resume", kind = "primary")
        @else
            ${t.text("suspension.ask")}
        @endif
    </div>
@elseif(v.administers(SuspendDomain.class))
    @template.part.card(v, "suspension.title", content = @`
        <div class="card-body">
            <p class="details mb-2">${t.text("suspension.help")}</p>
            @template.part.button(v, Link.to("/domains/suspend", "domain", domain.domain()), "suspension.suspend")
        </div>
    `)
@endif
