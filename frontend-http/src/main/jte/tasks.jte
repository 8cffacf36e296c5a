@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.page.TasksPage
@import io.culver.http.console.text.Words
@import io.culver.node.frame.task.Task
@import io.culver.node.frame.task.TaskState
@param Visit v
@param Words t
@param Listing<Task> tasks

@template.part.page(v, title = "tasks.title", lead = t.say("tasks.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : tasks.entries())
                !{var title = TasksPage.title(t, it);}
                <li class="list-group-item entry">
                    <div>
                        <a href="${Link.to("/tasks/show", "task", it.task(), "account", it.account())}">
                            ${title.equals("task.other") ? t.name(it.operation()) : t.say(title)}
                        </a>
                        <div class="details">
                            @if(it.account().isPresent())<span>${t.name(it.account().get())}</span>@endif
                            <span>${t.say("task.started", it.created(), it.startedBy().map(t::name).orElse(t.say("task.operator")))}</span>
                        </div>
                    </div>
                    <div class="usage">
                        <span class="${it.state() == TaskState.FAILED ? "text-danger-emphasis" : null}">${t.text("task.state", it.state())}</span>
                        @if(!it.state().hasEnded() && it.total() > 0)
                            <progress value="${it.done()}" max="${it.total()}" aria-label="${t.text("task.progress")}"></progress>
                        @endif
                    </div>
                </li>
            @endfor
        </ul>
        @if(tasks.entries().isEmpty())
            @template.part.empty(v, "tasks.none")
        @endif
        @template.part.more(v, tasks.next(), "/tasks")
    </div>
`)
