@import io.culver.http.console.frame.Visit
@param Visit v
@param String about

!{var t = v.words();}
@if(about != null)<span class="visually-hidden">: ${t.name(about)}</span>@endif
