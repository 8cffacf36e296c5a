@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.frame.api.TextForms
@import io.culver.node.feature.past.Recovery
@import io.culver.node.feature.past.ShowRow
@import io.culver.node.feature.past.TimelineRow
@import io.culver.node.feature.past.UndoRow
@import java.util.List
@param Visit v
@param Words t
@param ShowRow.Page page
@param List<Recovery.Shortage> shortages
@param boolean isShown
!{var sentences = new Sentences(t);}
!{var id = v.form().entered("row");}
!{var mayTick = v.may(UndoRow.class) && page.rows().stream().anyMatch(it -> it.offer() != TimelineRow.Offer.NONE && it.kind() != TimelineRow.Kind.MAILBOX_RENAMED);}
!{var removes = page.rows().stream().anyMatch(it -> it.offer() == TimelineRow.Offer.ASK);}
@template.part.page(v, title = "messages.title", content = @`
    @template.part.shortages(v, shortages)
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : page.rows())@template.part.row(v, it, false)@endfor
        </ul>
    </div>
    @if(isShown)
        <form class="card card-body" action="/timeline/row" role="search">
            @template.part.account(v)
            <input type="hidden" name="row" value="${id}">
            <div class="row gx-3 align-items-end">
                <div class="col">@template.part.input(v, name = "q", label = "timeline.search", type = "search", value = v.form().entered("q"))</div>
                <div class="col-auto mb-3"><button class="btn btn-outline-primary">${t.text("page.search")}</button></div>
            </div>
        </form>
    @endif
    <form class="card" method="post" action="${v.action("/timeline/undo", "row", id, "q", v.form().text("q"), "ticked", "yes")}">
        @if(mayTick && !page.messages().isEmpty())
            <div class="card-header">
                @if(removes)<input type="hidden" name="removes" value="yes">@endif
                <button class="btn btn-sm ${removes ? "btn-link" : "btn-outline-primary"}">${t.text("timeline.undo-ticked")}</button>
            </div>
        @endif
        <ul class="list-group list-group-flush">
            @for(var placed : page.messages())
                !{var it = placed.message();}
                <li class="list-group-item">
                    <label>
                        @if(mayTick)<input class="form-check-input me-1" type="checkbox" name="message" value="${TextForms.format(it.emailId())}">@endif
                        ${sentences.subject(it.subject(), isShown)}
                    </label>
                    <div class="details">
                        @if(it.from().isPresent())<span>${t.name(it.from().get())}</span>@endif
                        <span>${t.name(it.received())}</span><span>${t.size(it.size())}</span>
                        @if(!placed.now().isEmpty())<span>${t.say("timeline.now", placed.now())}</span>@endif
                        @if(page.rows().getFirst().owner().isEmpty())
                            <a href="${v.link("/timeline/story", "message", it.emailId())}">${t.text("timeline.story")}</a>
                        @endif
                    </div>
                </li>
            @endfor
        </ul>
        @if(page.messages().isEmpty())@template.part.empty(v, "story.none")@endif
        @if(!isShown)<div class="card-footer details">${t.text("messages.need-consent")}</div>@endif
        @template.part.more(v, page.next(), v.link("/timeline/row", "row", id, "q", v.form().text("q")))
    </form>
`)
