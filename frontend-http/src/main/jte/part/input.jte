@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String label
@param String type = "text"
@param String value = ""
@param boolean required = false
@param String autocomplete = "off"
@param String inputmode = null
@param String id = null
@param boolean isStored = false

!{var t = v.words();}
<%-- label: the key of its text; LABEL.help is shown below it. Passwords are never sent back. --%>
!{var own = id == null ? name : id;}
!{var isWrong = v.failure().flatMap(Failure::field).filter(name::equals).isPresent();}
!{var help = t.language().has(label + ".help") ? own + "-help" : null;}
<div class="mb-3">
    <label class="form-label" for="${own}">${t.text(label)}</label>
    <input class="form-control ${isWrong ? "is-invalid" : ""}" id="${own}" name="${name}" type="${type}"
           value="${type.equals("password") ? null : v.value(name, value)}" required="${required}" autofocus="${isWrong}"
           autocomplete="${autocomplete}" inputmode="${inputmode}" autocapitalize="none" spellcheck="false"
           aria-invalid="${isWrong ? "true" : null}" aria-describedby="${isWrong ? "failure" : help}">
    @if(isStored)@template.part.was(v, name, value)@endif
    @if(help != null)
        <div class="form-text" id="${help}">${t.text(label + ".help")}</div>
    @endif
</div>
