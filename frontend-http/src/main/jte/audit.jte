@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.AuditSentences
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.model.DomainName
@import io.culver.node.admin.domain.ShowDomainAudit
@param Visit v
@param Words t
@param DomainName domain
@param ShowDomainAudit.Page page
@template.part.page(v, title = "domain.audit", lead = t.name(domain), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.lines())
                <li class="list-group-item">
                    @if(it.error().isPresent())
                        @template.part.badge(v, "audit.failed", "danger") <s>${new AuditSentences(t).of(it)}</s>
                    @else
                        ${new AuditSentences(t).of(it)}
                    @endif
                    <div class="details">
                        <span>${t.name(it.time())}</span><span>${new Sentences(t).administrator(it.by())}</span>
                        @if(it.error().isPresent())<span class="text-danger-emphasis">${t.text("error", it.error().get())}</span>@endif
                    </div>
                </li>
            @endfor
        </ul>
        @if(page.lines().isEmpty())@template.part.empty(v, "history.none")@endif
        @template.part.more(v, page.next(), Link.to("/domains/audit", "domain", domain))
    </div>
`)
