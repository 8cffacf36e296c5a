@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.Recovery
@import io.culver.node.feature.past.RestoreMailboxes
@param Visit v
@param Words t
@param RestoreMailboxes restore
@param Recovery plan
@param boolean isShown

@template.part.page(v, title = "past.preview", lead = t.say("past.preview.lead", restore.at()), content = @`
    @template.part.plan(v, plan, isShown, v.may(RestoreMailboxes.class),
        v.action("/timeline/past/restore", "mailbox", restore.mailbox(), "at", restore.at()), "past.restore", v.link("/timeline/past", "at", restore.at()))
`)
