@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.admin.cluster.Health
@param Visit v
@param Health health

!{var t = v.words();}
!{var verdict = health.verdict();}
<div class="alert ${verdict == Health.Verdict.OK ? "alert-success" : verdict == Health.Verdict.DOWN ? "alert-danger" : "alert-warning"}">
    @if(verdict == Health.Verdict.DEGRADED && !health.standby() && health.refusal().isPresent())
        <div class="fw-semibold">${t.text("cluster.no-mail")}</div>
    @else
        <div class="fw-semibold">${t.text(health.standby() ? "cluster.standby-verdict" : "cluster.verdict", verdict)}</div>
    @endif
    @for(var it : health.symptoms())
        <div>
            ${t.say(it.isOfDataKey() ? "cluster.symptom.lost-key" : Words.key("cluster.symptom", it.kind()), it.subject(), it.time(), it.by().orElse(""))}
            @if(it.passedOver())${t.say("cluster.passed-over")}@endif
        </div>
    @endfor
    @for(var it : health.risks())
        <div>${t.say(Words.key("cluster.risk", it.kind()), it.name())}</div>
    @endfor
    @for(var it : health.faults())
        <div>
            ${t.say("cluster.shortfall", it.part(), it.present(), it.expected())}
            @if(it.since().isPresent())${t.say("cluster.since", it.since().get())}@endif
            @if(!it.lost().isEmpty())${t.say("cluster.lost", it.lost())}@endif
        </div>
    @endfor
</div>
