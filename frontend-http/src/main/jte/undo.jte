@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.past.Recovery
@import io.culver.node.past.Undo
@import java.util.List
@param Visit v
@param Words t
@param Undo undo = null
@param Recovery plan = null
@param boolean isShown = false

!{var sentences = new Sentences(t);}
@template.part.page(v, title = "undo.title", lead = t.say("undo.lead", sentences.program(v.form().entered("program"))), content = @`
    <form class="card card-body" action="/devices/undo">
        @template.part.account(v)
        @for(var field : List.of("program", "credential", "guest"))
            @if(v.form().fields().containsKey(field))
                <input type="hidden" name="${field}" value="${v.form().entered(field)}">
            @endif
        @endfor
        @template.part.moment(v, "since", "undo.since", at = undo == null ? t.now() : undo.since())
    </form>
    @if(plan != null)
        @template.part.plan(v, plan, isShown, v.may(Undo.class),
            v.action("/devices/undo", "program", undo.program(), "credential", undo.credential(), "guest", undo.guest(),
                "since", undo.since(), "until", t.now()),
            "undo.submit", v.link("/devices"))
    @endif
`)
