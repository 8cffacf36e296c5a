@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.past.BringBack
@import io.culver.node.past.ListMissing
@import java.time.Duration
@param Visit v
@param Words t
@param Listing<ListMissing.Entry> losses
@param Duration kept

!{var sentences = new Sentences(t);}
@template.part.page(v, title = "missing.title", lead = t.say("missing.lead", t.span(kept)), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : losses.entries())
                <li class="list-group-item entry">
                    <div>
                        ${t.say(Words.key("missing", it.kind()), it.messages(), it.mailbox())}
                        <div class="details">
                            <span>${t.name(it.time())}</span><span>${sentences.author(it.by())}</span>
                            @if(it.inTrash() > 0)<span>${t.say("missing.in-trash", it.inTrash())}</span>@endif
                        </div>
                    </div>
                    <a class="btn btn-sm btn-outline-primary"
                       href="${v.link(v.may(BringBack.class) ? "/missing/look" : "/missing/messages", "loss", it.id())}">${t.text("missing.look")}@template.part.about(v, t.plain(it.mailbox()))</a>
                </li>
            @endfor
        </ul>
        @if(losses.entries().isEmpty())
            @template.part.empty(v, "missing.none")
        @endif
        @template.part.more(v, losses.next(), v.link("/missing"))
    </div>
    <p>${t.text("missing.not-listed")} <a href="${v.link("/story")}">${t.text("missing.search")}</a></p>
`)
