@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.past.TimelineRow
@import io.culver.node.past.UndoRow
@param Visit v
@param TimelineRow row
@param boolean isLinked = true
!{var t = v.words();}
!{var sentences = new Sentences(t);}
!{var text = v.form().text("q");}
<li class="list-group-item entry">
    <div>
        ${sentences.row(row)}
        <div class="details">
            <span>${t.name(row.time())}</span><span>${sentences.author(row.by())}</span>
            @if(!row.now().isEmpty())
                <span>${t.say("timeline.now", row.now().stream().map(it -> t.say("timeline.place", it.messages(), it.mailbox())).toList())}</span>
            @elseif(row.messages() > 0)
                <span>${t.text("timeline.nowhere")}</span>
            @endif
        </div>
    </div>
    <div class="buttons">
        @if(row.undone())
            <span class="details">${t.text("timeline.undone")}</span>
        @elseif(v.may(UndoRow.class))
            <form method="post" action="${v.action("/timeline/undo", "row", row.id(), "q", text)}">
                <button class="btn btn-sm btn-primary">${t.text("timeline.undo")}<span class="visually-hidden">: ${sentences.row(row)}</span></button>
            </form>
        @endif
        @if(isLinked && row.messages() > 0)
            <a class="btn btn-sm btn-outline-primary"
                        href="${v.link("/timeline/row", "row", row.id(), "q", text)}">${t.text("timeline.look")}<span class="visually-hidden">: ${sentences.row(row)}</span></a>
        @endif
    </div>
</li>
