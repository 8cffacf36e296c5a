@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Chart
@import io.culver.http.console.page.Concern
@import io.culver.http.console.text.Words
@import io.culver.node.admin.domain.Domain
@import java.util.List
@param Visit v
@param Words t
@param List<Chart> charts
@param List<Domain> domains
@param List<Concern> concerns

!{var open = concerns.stream().filter(it -> it.severity() != Concern.Severity.FINE).toList();}
@template.part.page(v, title = "attention.title", content = @`
    <div class="figures">
        @for(var it : charts)@template.part.chart(v, it)@endfor
    </div>
    @for(var it : domains)
        <section class="card card-body">
            <h2><a href="${Link.to("/domains/show", "domain", it.domain())}">${t.name(it.domain())}</a></h2>
            @if(it.suspended())<p>@template.part.badge(v, "suspension.mark", "warning")</p>@endif
            <dl class="facts">
                <div>
                    <dt>${t.text("accounts.title")}</dt>
                    <dd class="fs-5">@template.part.usage(v, it.accounts(), it.maxAccounts(), false, "accounts.title")</dd>
                </div>
                @if(it.allottedStorage().isPresent())
                    <div>
                        <dt>${t.text("domain.allotted")}</dt>
                        <dd class="fs-5">@template.part.usage(v, it.allottedStorage().get(), it.maxStorage(), true, "domain.allotted")</dd>
                    </div>
                @endif
            </dl>
        </section>
    @endfor
    @template.part.card(v, "attention.list", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : open)@template.part.concern(v, it)@endfor
        </ul>
        @if(open.isEmpty())@template.part.empty(v, "attention.none")@endif
        @if(open.size() < concerns.size())
            <div class="card-footer details">
                @for(var it : concerns.subList(open.size(), concerns.size()))
                    <span class="py-1"><a href="${it.title().link()}">${it.title().text()}</a></span>
                @endfor
            </div>
        @endif
    `)
    @template.part.search(v, "/people", "people.search")
`)
