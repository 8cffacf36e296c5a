@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.ListedMessage
@param Visit v
@param Words t
@param Content lead
@param String link
@param Listing<ListedMessage> messages
@param boolean isShown

@template.part.page(v, title = "messages.title", lead = lead, content = @`
    <div class="card">
        @if(messages.entries().isEmpty())
            @template.part.empty(v, "messages.none")
        @endif
        @template.part.messages(v, messages.entries(), isShown)
        @template.part.more(v, messages.next(), link)
    </div>
`)
