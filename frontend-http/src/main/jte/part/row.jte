@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.RowSentences
@import io.culver.http.console.page.Sentences
@import io.culver.node.feature.past.ChangeAuthor
@import io.culver.node.feature.past.TimelineRow
@import io.culver.node.feature.past.UndoRow
@param Visit v
@param TimelineRow row
@param boolean isListed = true
!{var t = v.words();}
<%-- isListed: whether it stands below the heading of its day, and not above its messages. --%>
!{var sentences = new Sentences(t);}
!{var says = new RowSentences(t, row);}
!{var text = v.form().text("q");}
!{var offer = v.may(UndoRow.class) ? row.offer() : TimelineRow.Offer.NONE;}
<li class="list-group-item entry">
    <div class="event">
        <svg class="${row.undone() ? "text-success-emphasis" : null}" viewBox="0 0 24 24" aria-hidden="true"><path d="${says.icon()}"></path></svg>
        ${says.title()}
        @if(isListed && !row.subjects().isEmpty())
            <div class="subjects small">@for(var it : row.subjects())@if(!it.value().isBlank())${t.name(it)} @endif@endfor</div>
        @endif
        <div class="details">
            <time datetime="${row.time().toString()}">${isListed ? t.clock(row.time()) : t.time(row.time())}</time>
            <span>${sentences.author(row.by())}</span>
            @if(says.places().isPresent())<span>${says.places().get()}</span>@endif
        </div>
        @if(row.result().isPresent())
            !{var result = row.result().get();}
            !{var isByReader = result.by().kind() == ChangeAuthor.Kind.USER && result.by().name().equals(v.ownAccount());}
            <div class="details mt-1">
                <span class="text-success-emphasis">${says.result(result)} ${isByReader ? null : sentences.author(result.by())}</span>
                @if(v.may(UndoRow.class) && says.canTakeBack(result))
                    <a class="quiet" href="${v.link("/timeline/undo", "row", result.id())}">${says.takeBack()}<span class="visually-hidden">: ${says.title()}</span></a>
                @endif
            </div>
        @elseif(row.offer() == TimelineRow.Offer.NONE)
            <div class="details mt-1">${t.text("timeline.settled")}</div>
        @endif
        @for(var it : row.copies())
            <div class="small mt-1 text-warning-emphasis">@template.part.copies(v, it, false)</div>
        @endfor
    </div>
    <div class="buttons column-gap-3 ms-auto small">
        @if(isListed && row.messages() > 0)
            <a href="${v.link("/timeline/row", "row", row.id(), "q", text)}">${t.text("timeline.look")}<span class="visually-hidden">: ${says.title()}</span></a>
        @endif
        @if(offer == TimelineRow.Offer.UNDO)
            <form method="post" action="${v.action("/timeline/undo", "row", row.id(), "q", text)}">
                <button class="btn btn-sm btn-primary">${t.text("timeline.undo")}<span class="visually-hidden">: ${says.title()}</span></button>
            </form>
        @elseif(offer == TimelineRow.Offer.ASK)
            <a class="quiet" href="${v.link("/timeline/undo", "row", row.id(), "q", text)}">${t.text("timeline.undo-result")}<span class="visually-hidden">: ${says.title()}</span></a>
        @endif
    </div>
</li>
