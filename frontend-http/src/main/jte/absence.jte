@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.admin.sieve.Absence
@import io.culver.node.admin.sieve.SetAbsence
@param Visit v
@param Words t
@param Absence note
@param String firstDay
@param String lastDay

@template.part.page(v, title = "absence.title", lead = t.say("absence.lead"), content = @`
    @if(note.edited())
        <div class="alert alert-warning">${t.text("absence.edited")}</div>
    @elseif(note.on() && !note.running())
        <div class="alert alert-warning">${t.text("absence.not-running")}</div>
    @endif
    @if(!note.relay())
        <div class="alert alert-warning">${t.text("absence.no-relay")}</div>
    @endif
    <form class="card card-body" method="post" action="${v.action("/absence")}">
        @template.part.check(v, "on", "absence.on", note.on())
        @template.part.was(v, "on", note.on() ? "on" : "")
        <div class="row">
            <div class="col-sm">@template.part.input(v, name = "from", label = "absence.from", type = "date", isStored = true, value = firstDay)</div>
            <div class="col-sm">@template.part.input(v, name = "until", label = "absence.until", type = "date", isStored = true, value = lastDay)</div>
        </div>
        @template.part.input(v, name = "subject", label = "absence.subject", isStored = true, value = note.subject())
        !{var isWrong = v.failure().flatMap(Failure::field).filter("text"::equals).isPresent();}
        <div class="mb-3">
            <label class="form-label" for="text">${t.text("absence.text")}</label>
            <%-- Browsers drop the first line break. --%>
            <textarea class="form-control ${isWrong ? "is-invalid" : ""}" id="text" name="text" rows="6" dir="auto"
                      autofocus="${isWrong}">${"\n" + v.value("text", note.text())}</textarea>
            @template.part.was(v, "text", note.text())
        </div>
        @if(v.may(SetAbsence.class))
            <div><button class="btn btn-primary">${t.text("page.save")}</button></div>
        @endif
    </form>
`)
