@import io.culver.http.console.frame.Visit
@import io.culver.node.feature.past.Recovery
@param Visit v
@param Recovery plan

!{var t = v.words();}
@for(var it : plan.newReaders())
    <p class="alert alert-warning">${it.reader().isPresent() ? t.say("recovery.new-reader", it.reader().get(), it.mailbox())
        : t.say("recovery.new-readers", it.mailbox())}</p>
@endfor
