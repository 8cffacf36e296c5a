@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@param Visit v
@param String title
@param Content content

!{var t = v.words();}
<section class="card">
    <div class="card-header"><h2>${t.text(title)}</h2></div>
    ${content}
</section>
