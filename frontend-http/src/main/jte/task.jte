@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.TasksPage
@import io.culver.http.console.text.Words
@import io.culver.node.admin.account.AddAccounts
@import io.culver.node.feature.hold.evidence.Findings
@import io.culver.node.feature.past.Recovery
@import io.culver.node.feature.past.ShowTimeline
@import io.culver.node.feature.past.UndoRow
@import io.culver.node.frame.task.ListTasks
@import io.culver.node.frame.task.Task
@import io.culver.node.frame.task.TaskState
@import io.culver.node.feature.transfer.ExportMail
@import io.culver.node.feature.transfer.Imported
@param Visit v
@param Words t
@param Task task
@param boolean isPreview
@param Recovery recovery = null
@param AddAccounts.Added added = null
@param Imported imported = null
@param ExportMail.Exported exported = null
@param Findings findings = null
@param Failure failure = null
@param TasksPage.NoRoom noRoom = null

!{var started = t.say("task.started", task.created(), task.startedBy().map(t::name).orElse(t.say("task.operator")));}
<%-- Only staff have a use for the number. --%>
!{var lead = v.administers(ListTasks.class) ? t.say("task.lead", String.valueOf(task.task()), started) : null;}
@template.part.page(v, title = TasksPage.title(t, task), lead = lead,
    isRefreshed = !task.state().hasEnded(), content = @`
    @if(!task.state().hasEnded())
        <div class="card card-body">
            <div id="task-progress" role="status">
                <p class="mb-1">
                    ${t.text(task.cancelRequested() ? "task.cancelling" : Words.key("task.state", task.state()))}
                    @if(task.total() > 0)· ${t.say("usage.of", task.done(), task.total())}@endif
                </p>
                <progress value="${task.total() > 0 ? String.valueOf(task.done()) : null}" max="${Math.max(1, task.total())}"
                          aria-label="${t.text("task.progress")}"></progress>
            </div>
            <p class="details mt-2">${t.text("task.continues")}</p>
            @if(!v.caller().get().readOnly() || v.isOwn())
                @template.part.button(v, v.link("/tasks/cancel", "task", task.task()), "page.cancel")
            @endif
        </div>
    @elseif(findings != null && task.state() == TaskState.DONE)
        @template.part.findings(v, task.task(), findings)
    @elseif(findings != null)
        @if(failure != null)@template.part.failure(v, failure)@endif
        <p>${t.text("holds.unfinished")}</p>
    @elseif(noRoom != null)
        @template.part.shortages(v, noRoom.shortages())
        @if(noRoom.owner().isPresent())<p>${t.say("task.no-room.owner", noRoom.owner().get())}</p>@endif
        <p>${t.text("task.no-room")}</p>
        <p><a class="btn btn-primary" href="${Link.to("/timeline/row", "account", task.account(), "row", noRoom.row(), "full", "yes")}">${t.text("task.choose")}</a></p>
    @elseif(failure != null)
        @template.part.failure(v, failure)
        @if(task.done() > 0)<p>${t.say("task.partly", task.done(), task.total())}</p>@endif
    @elseif(task.state() == TaskState.CANCELLED)
        <div class="alert alert-warning" role="status">${t.text("task.cancelled")}</div>
    @elseif(recovery != null && recovery.mailboxes().isEmpty())
        <div class="alert alert-info" role="status">${recovery.kept() > 0 ? t.say("recovery.kept", recovery.kept()) : t.say("recovery.done.nothing")}</div>
    @elseif(recovery != null)
        !{var removed = TasksPage.removed(recovery);}
        @if(removed > 0)
            <div class="alert alert-warning" role="status">${t.say("recovery.done.removed", removed)}</div>
        @endif
        @if(removed == 0 || recovery.messages() > 0)
            <div class="alert alert-success" role="status">
                ${recovery.messages() == 0 ? t.say("recovery.done.changes") : t.say("recovery.done", recovery.messages())}
            </div>
        @endif
        @for(var it : recovery.copies())
            <div class="alert alert-warning">@template.part.copies(v, it, true)</div>
        @endfor
        <div class="card">
            @template.part.recovery(v, recovery)
            @if(removed == 0 && recovery.undo().isPresent() && task.account().isPresent() && v.may(UndoRow.class))
                <div class="card-footer small">
                    <a class="quiet" href="${Link.to("/timeline/undo", "account", task.account(), "row", recovery.undo())}">${t.text("timeline.undo-result")}</a>
                </div>
            @endif
        </div>
    @elseif(imported != null)
        <div class="alert alert-success" role="status">${t.say("task.imported", imported.imported())}</div>
        @template.part.problems(v, imported.problems())
    @elseif(exported != null)
        <div class="alert alert-success" role="status">${t.say("task.exported", exported.messages())}</div>
        @template.part.problems(v, exported.problems())
        <p><a class="btn btn-primary" href="${Link.to("/tasks/download", "task", task.task())}" download>${t.text("task.download")}</a></p>
    @elseif(added != null)
        @template.part.added(v, task.task(), added, isPreview)
    @else
        <div class="alert alert-success" role="status">${t.text("task.state.done")}</div>
        @if(task.result().isPresent())
            <div class="card card-body font-monospace small" lang="en">${t.name(task.result().get().text())}</div>
        @endif
    @endif
    @if(task.state().hasEnded() && task.account().isPresent() && v.may(ShowTimeline.class) && v.otherAccount().or(v::ownAccount).isPresent())
        <p><a class="${recovery != null ? "btn btn-primary" : null}" href="${v.link("/timeline")}">${t.text("task.more-missing")}</a></p>
    @endif
`)
