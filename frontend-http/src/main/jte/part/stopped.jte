@import io.culver.http.console.frame.Visit
@param Visit v
@param boolean hasEnded
@param boolean isSuspended

@if(hasEnded)@template.part.badge(v, "administrators.ended", "danger")@endif
@if(isSuspended)@template.part.badge(v, "administrators.suspended", "warning")@endif
