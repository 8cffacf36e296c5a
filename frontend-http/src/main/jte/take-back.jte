@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.TasksPage
@import io.culver.http.console.text.Words
@import io.culver.node.frame.api.TextForms
@import io.culver.node.feature.past.Recovery
@import io.culver.node.feature.past.UndoRow
@param Visit v
@param Words t
@param UndoRow undo
@param Recovery plan

!{var removed = TasksPage.removed(plan);}
@template.part.page(v, title = "confirm.title", content = @`
    @template.part.shortages(v, plan.shortages())
    @template.part.readers(v, plan)
    <form class="card" method="post" action="${v.action("/timeline/undo", "row", undo.row(), "q", undo.text())}">
        <div class="card-header">
            <h2>${plan.mailboxes().isEmpty() ? t.say("timeline.settled")
                : removed > 0 ? t.say("recovery.plan.removed", removed) : t.say("recovery.plan.changes")}</h2>
        </div>
        @template.part.recovery(v, plan)
        @for(var it : undo.emailIds())<input type="hidden" name="message" value="${TextForms.format(it)}">@endfor
        @if(!plan.newReaders().isEmpty())<input type="hidden" name="readers" value="yes">@endif
        <div class="card-body buttons">
            @if(!plan.mailboxes().isEmpty() && plan.shortages().isEmpty())
                <button class="btn btn-outline-danger" name="confirmed" value="yes">${t.text("confirm.yes")}</button>
            @endif
            <a class="btn btn-primary" href="${v.link("/timeline")}">${t.text("page.cancel")}</a>
        </div>
    </form>
`)
