@import io.culver.http.console.frame.Visit
@param Visit v
@param String about
<span class="visually-hidden">: ${v.words().name(about)}</span>