@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.past.BringBack
@import io.culver.node.past.Recovery
@param Visit v
@param Words t
@param Recovery plan
@param String loss
@param boolean isShown

@template.part.page(v, title = "missing.preview", lead = t.say("recovery.lead"), content = @`
    @template.part.plan(v, plan, isShown, v.may(BringBack.class),
        v.action("/missing/bring-back", "loss", loss, "message", v.form().text("message")), "missing.bring-back",
        v.link("/missing"), v.link("/missing/messages", "loss", loss))
`)
