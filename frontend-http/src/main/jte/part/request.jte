@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.HoldsPage
@import io.culver.node.feature.hold.ApproveRequest
@import io.culver.node.feature.hold.OpenRequest
@import io.culver.node.feature.hold.ShowHold
@import io.culver.node.feature.hold.WithdrawRequest
@import io.culver.node.feature.hold.store.HoldRequest
@param Visit v
@param ShowHold.Shown shown
@param OpenRequest request

!{var t = v.words();}
!{var isOwn = v.caller().get().name().filter(it -> it.value().equals(request.asker())).isPresent();}
!{var hasApproved = request.approver().isPresent() && request.approver().equals(v.caller().get().name().map(it -> it.value()));}
!{var isWaiting = request.state() == HoldRequest.State.WAITING;}
<li class="list-group-item entry">
    <div>
        <strong>${t.text("holds.purpose", request.purpose())}</strong>
        @if(isWaiting)@template.part.badge(v, "holds.waiting", "warning")@endif
        <div>${t.name(HoldsPage.names(shown, request.accounts()))}</div>
        @if(request.purpose() != HoldRequest.Purpose.RELEASE)
            !{var query = HoldsPage.query(request);}
            @for(var it : HoldsPage.criteria(query))
                <div>${t.say("holds.criterion", t.say(it.getKey()), it.getValue())}</div>
            @else
                <div>${t.text("holds.all-mail")}</div>
            @endfor
            @if(query.withDocuments())<div>${t.text("holds.with-documents")}</div>@endif
        @endif
        <div class="details">
            <span>${t.say("holds.request", request.request())}</span>
            <span>${t.say("holds.asked", request.asker(), request.until())}</span>
            @if(request.approver().isPresent())<span>${t.say("holds.approver", request.approver().get())}</span>@endif
        </div>
    </div>
    @if(v.administers(ApproveRequest.class) && isOwn != isWaiting)
        !{var action = Link.to(isOwn ? "/holds/run" : "/holds/approve", "matter", shown.matter(), "request", request.request());}
        @template.part.button(v, action, isOwn ? "holds.run" : "holds.approve", String.valueOf(request.request()), "primary")
    @endif
    @if(v.administers(WithdrawRequest.class) && (isOwn || hasApproved || isWaiting) && request.state() != HoldRequest.State.BEGUN)
        !{var action = Link.to("/holds/withdraw", "matter", shown.matter(), "request", request.request());}
        @template.part.button(v, action, isOwn || hasApproved ? "holds.withdraw" : "holds.decline", String.valueOf(request.request()))
    @endif
</li>
