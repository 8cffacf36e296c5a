@import io.culver.http.console.frame.Visit
@import io.culver.node.feature.past.Recovery
@param Visit v
@param Recovery plan
@param boolean isShown
@param boolean isAllowed
@param String action
@param String label
@param String back

!{var t = v.words();}
<%-- A preview, with the button that carries it out. --%>
@template.part.shortages(v, plan.shortages())
@template.part.readers(v, plan)
<section class="card">
    <div class="card-header">
        <h2>${plan.mailboxes().isEmpty() ? t.say("recovery.nothing")
            : plan.messages() == 0 ? t.say("recovery.plan.changes") : t.say("recovery.plan", plan.messages())}</h2>
    </div>
    @template.part.recovery(v, plan)
    <div class="card-body buttons">
        @if(isAllowed && !plan.mailboxes().isEmpty() && plan.shortages().isEmpty())
            <form method="post" action="${action}">
                @if(!plan.newReaders().isEmpty())<input type="hidden" name="readers" value="yes">@endif
                <button class="btn btn-primary">${t.text(label)}</button>
            </form>
        @endif
        <a class="btn btn-outline-primary" href="${back}">${t.text("page.cancel")}</a>
    </div>
</section>
@if(!plan.examples().isEmpty())
    @template.part.card(v, title = plan.examples().size() < plan.messages() ? "recovery.some" : "recovery.all", content = @`
        @template.part.messages(v, plan.examples(), isShown)
    `)
@endif
