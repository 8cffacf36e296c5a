@import io.culver.http.console.frame.Visit
@import io.culver.node.feature.past.TimelineRow
@param Visit v
@param TimelineRow.Copies copies
@param boolean withAdvice
!{var t = v.words();}
@if(v.ownAccount().filter(copies.owner()::equals).isPresent())
    ${t.say("timeline.own-copies", copies.messages(), copies.mailbox())}
@else
    ${t.say("timeline.copies", copies.messages(), copies.mailbox(), copies.owner())} ${withAdvice ? t.text("recovery.copies") : null}
@endif
