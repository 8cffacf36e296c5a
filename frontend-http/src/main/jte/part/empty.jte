@import io.culver.http.console.frame.Visit
@param Visit v
@param String text

!{var t = v.words();}
<p class="card-body mb-0 text-body-secondary">${t.text(text)}</p>
