@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import java.util.Optional
@param Visit v
@param Optional<String> next
@param String link

!{var t = v.words();}
@if(next.isPresent())
    <div class="card-footer"><a href="${Link.to(link, "after", next)}">${t.text("page.more")}</a></div>
@endif
