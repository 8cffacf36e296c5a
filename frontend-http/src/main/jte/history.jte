@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.access.AccessTrail
@import io.culver.node.past.Consent
@import io.culver.node.past.HistoryChange
@import java.util.List
@param Visit v
@param Words t
@param Listing<HistoryChange> changes
@param Consent consent
@param List<AccessTrail.Step> access

@template.part.page(v, title = "history.title", lead = t.say("history.lead"), content = @`
    @template.part.card(v, "consent.title", content = @`
        <div class="card-body entry">
            <div>${consent.until().map(it -> t.say("consent.given", it)).orElse(t.say("consent.not-given"))}</div>
            @if(v.isOwn() && consent.until().isPresent())
                @template.part.button(v, v.action("/history/withdraw"), "consent.withdraw")
            @elseif(v.isOwn())
                @template.part.button(v, action = v.action("/history/allow"), label = "consent.give", kind = "outline-primary")
            @endif
        </div>
    `)
    @if(!access.isEmpty())
        !{var sentences = new Sentences(t);}
        @template.part.card(v, "access.title", content = @`
            <div class="card-body">
                <ol class="timeline">
                    @for(var it : access)
                        <li>
                            ${sentences.change(it)}
                            <div class="details"><span>${t.name(it.time())}</span><span>${sentences.author(it)}</span></div>
                        </li>
                    @endfor
                </ol>
            </div>
        `)
    @endif
    @template.part.card(v, "history.changes", content = @`
        @template.part.changes(v, changes.entries())
        @template.part.more(v, changes.next(), v.link("/history"))
    `)
`)
