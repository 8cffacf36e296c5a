@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.model.DomainName
@import io.culver.model.LoginName
@import java.util.List
@param Visit v
@param DomainName domain
@param List<LoginName> names
!{var t = v.words();}
@template.part.card(v, "domain.support", content = @`
    <ul class="list-group list-group-flush">
        @for(var it : names)
            @template.part.removable(v, t.name(it), Link.to("/domains/dismiss", "domain", domain, "removed", it), it.value(), true)
        @endfor
    </ul>
    <form class="card-body narrow" method="post" action="${Link.to("/domains/appoint", "domain", domain)}">
        @template.part.input(v, name = "user", label = "domain.support.user", required = true)
        <button class="btn btn-primary">${t.text("domain.support.appoint")}</button>
    </form>
`)
