@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.admin.login.Device
@import io.culver.node.feature.past.ListActivity
@param Visit v
@param Device logins
@param ListActivity.Device changes

!{var t = v.words();}
!{var sentences = new Sentences(v.words());}
<%-- One of the two may be null. --%>
!{var program = sentences.programVersion(changes != null ? changes.by().program().orElse("") : logins.program());}
<li class="list-group-item entry">
    <div>
        <span class="fw-semibold">${t.name(program)}</span>
        <div class="details">
            @if(logins != null)
                <span>${sentences.credential(logins.credential(), logins.appPassword())}</span>
                <span>${sentences.place(logins.address(), logins.country())}</span>
                <span>${t.say("devices.last-login", t.day(logins.last()))}</span>
            @elseif(changes.by().guest())
                <span>${sentences.author(changes.by())}</span>
            @else
                <span>${t.name(changes.by().address().orElse(""))}</span>
            @endif
        </div>
        @if(changes != null)
            <div class="details">
                <span>${t.say("devices.last-change", changes.lastChange())}</span>
                @if(changes.expunged() > 0)<span>${t.say("devices.expunged", changes.expunged())}</span>@endif
                @if(changes.moved() > 0)<span>${t.say("devices.moved", changes.moved())}</span>@endif
                @if(changes.flagged() > 0)<span>${t.say("devices.flagged", changes.flagged())}</span>@endif
                @if(changes.appended() + changes.copied() > 0)
                    <span>${t.say("devices.added", changes.appended() + changes.copied())}</span>
                @endif
                @if(changes.mailboxes() > 0)<span>${t.say("devices.mailboxes", changes.mailboxes())}</span>@endif
            </div>
        @endif
    </div>
</li>
