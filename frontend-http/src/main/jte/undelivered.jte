@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.ListUndelivered
@param Visit v
@param Words t
@param ListUndelivered.Page page
@param boolean isShown
@template.part.page(v, title = "undelivered.title", lead = t.say("undelivered.lead"), content = @`
    <div class="card">
        @template.part.undelivered(v, page.messages(), isShown)
        @if(page.messages().isEmpty())@template.part.empty(v, "messages.none")@endif
        @if(!page.complete())@template.part.empty(v, "undelivered.incomplete")@endif
        @template.part.more(v, page.next(), v.link("/timeline/undelivered"))
    </div>
`)
