@import io.culver.http.console.frame.Visit
@import java.util.Optional
@param Visit v
@param long used
@param Optional<Long> limit
@param boolean isSize
@param String label

!{var t = v.words();}
!{var amount = isSize ? t.size(used) : t.number(used);}
@if(limit.isPresent())
    <span>${t.say("usage.of", amount, isSize ? t.size(limit.get()) : t.number(limit.get()))}</span>
    <progress class="${used >= limit.get() * 0.9 ? "full" : null}" value="${used}" max="${Math.max(1, limit.get())}"
              aria-label="${t.text(label)}"></progress>
@else
    ${amount}
@endif
