@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.node.frame.api.TextForms
@import io.culver.node.feature.hold.evidence.Findings
@param Visit v
@param long task
@param Findings findings

!{var t = v.words();}
<div class="alert alert-${findings.complete() ? "success" : "warning"}" role="status">
    ${t.say("holds.found", findings.found(), findings.examined(), findings.deleted())}
    @if(!findings.complete())${t.say("holds.incomplete", findings.unreadable(), findings.unsearched())}@endif
    @if(findings.swept() > 0)${t.say("holds.swept", findings.swept())}@endif
</div>
<p><a class="btn btn-primary" href="${Link.to("/tasks/download", "task", task)}" download>${t.text("task.download")}</a></p>
<p class="details text-break">${t.say("holds.file", findings.sha256().orElse(""))}</p>
@if(!findings.gaps().isEmpty())
    @template.part.card(v, "holds.gaps", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : findings.gaps())
                <li class="list-group-item">
                    ${t.text("holds.gap", it.reason())}
                    <div class="details">${t.name(it.custodian())} ${it.email().map(TextForms::format).orElse("")}</div>
                </li>
            @endfor
        </ul>
    `)
@endif
@if(!findings.hits().isEmpty())
    @template.part.card(v, "holds.hits", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : findings.hits())
                <li class="list-group-item">
                    ${t.name(it.subject())}
                    @if(it.deleted())@template.part.badge(v, "holds.state.deleted")@endif
                    <div class="details">
                        <span>${t.name(it.from())}</span>
                        @if(it.received().isPresent())<span>${t.time(it.received().get())}</span>@endif
                        <span>${t.name(it.custodian())} ${TextForms.format(it.email())}</span>
                    </div>
                </li>
            @endfor
        </ul>
    `)
@endif
