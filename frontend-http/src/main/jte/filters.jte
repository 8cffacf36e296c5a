@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.MailboxName
@import io.culver.node.admin.sieve.AddRule
@import io.culver.node.admin.sieve.ListRules
@import io.culver.node.admin.sieve.RemoveRule
@import io.culver.node.admin.sieve.Rule
@import java.util.List
@param Visit v
@param Words t
@param ListRules.Listed filters
@param List<MailboxName> folders

@template.part.page(v, title = "filters.title", lead = t.say("filters.lead"), content = @`
    @if(filters.edited())
        <div class="alert alert-warning">${t.text("filters.edited")}</div>
    @elseif(!filters.rules().isEmpty() && !filters.running())
        <div class="alert alert-warning">${t.text("filters.not-running")}</div>
    @endif
    <div class="card">
        <ol class="list-group list-group-flush">
            @for(var it : filters.rules())
                !{var rule = it.rule();}
                <li class="list-group-item entry">
                    <div>
                        ${t.text("filters.field", rule.field())} ${t.text("filters.match", rule.match())}
                        <span class="fw-semibold">${t.name(rule.value())}</span>
                        <div class="details">
                            @if(rule.fileInto().isPresent())<span>${t.say("filters.files", rule.fileInto().get())}</span>@endif
                            @if(rule.markRead())<span>${t.text("filters.mark-read")}</span>@endif
                            @if(rule.flag())<span>${t.text("filters.flag")}</span>@endif
                            @if(rule.forward().isPresent())<span>${t.say("filters.forwards", rule.forward().get())}</span>@endif
                            @if(rule.discard())<span>${t.text("filters.discard")}</span>@endif
                        </div>
                    </div>
                    @if(v.may(RemoveRule.class))
                        @template.part.button(v, v.action("/filters/remove", "rule", it.id()), "page.remove", rule.value())
                    @endif
                </li>
            @endfor
        </ol>
        @if(filters.rules().isEmpty())
            @template.part.empty(v, "filters.none")
        @endif
        @if(filters.ownScript().isPresent())
            <div class="card-footer details">${t.say("filters.own-script", filters.ownScript().get())}</div>
        @endif
    </div>
    @if(v.may(AddRule.class))
        @template.part.card(v, "filters.add", content = @`
            <form class="card-body" method="post" action="${v.action("/filters/add")}">
                <div class="row">
                    <div class="col-md-3">@template.part.choice(v, "field", "filters.field", Rule.Part.values())</div>
                    <div class="col-md-3">@template.part.choice(v, "match", "filters.match", Rule.Match.values())</div>
                    <div class="col-md">@template.part.input(v, name = "value", label = "filters.value", required = true)</div>
                </div>
                <div class="narrow">
                    @template.part.select(v, "fileInto", "filters.file-into", options = @`
                        <option value="">${t.text("filters.no-folder")}</option>
                        @for(var it : folders)
                            @template.part.option(v, "fileInto", it.value(), t.plain(it))
                        @endfor
                    `)
                    @if(filters.relay())
                        @template.part.input(v, name = "forward", label = "filters.forward", type = "email")
                        @if(!v.isByLink())
                            @template.part.proof(v, "proof.forward", false)
                        @endif
                    @endif
                    @template.part.check(v, "markRead", "filters.mark-read")
                    @template.part.check(v, "flag", "filters.flag")
                    @template.part.check(v, "discard", "filters.discard")
                    @if(v.isByLink())
                        @template.part.proof(v)
                    @endif
                </div>
                <button class="btn btn-primary">${t.text("page.add")}</button>
            </form>
        `)
    @endif
`)
