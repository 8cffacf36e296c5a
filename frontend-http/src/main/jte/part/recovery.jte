@import io.culver.http.console.frame.Visit
@import io.culver.node.feature.past.Recovery
@param Visit v
@param Recovery recovery

!{var t = v.words();}
<%-- What a restore or an undo does to each folder. --%>
<ul class="list-group list-group-flush">
    @for(var it : recovery.mailboxes())
        <li class="list-group-item">
            ${t.name(it.name())}
            <div class="details">
                @if(it.created())<span>${t.text("recovery.created")}</span>@endif
                @if(it.renamedFrom().isPresent())<span>${t.say("recovery.renamed", it.renamedFrom().get())}</span>@endif
                @if(it.messages() > it.moved())<span>${t.say("recovery.restored", it.messages() - it.moved())}</span>@endif
                @if(it.moved() > 0)<span>${t.say("recovery.moved", it.moved())}</span>@endif
                @if(it.flagged() > 0)<span>${t.say("recovery.flagged", it.flagged())}</span>@endif
                @if(it.removed() > 0)<span>${t.say("recovery.removed", it.removed())}</span>@endif
            </div>
        </li>
    @endfor
    @if(recovery.kept() > 0)
        <li class="list-group-item text-body-secondary">${t.say("recovery.kept", recovery.kept())}</li>
    @endif
</ul>
