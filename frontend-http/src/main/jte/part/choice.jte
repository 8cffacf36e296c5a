@import io.culver.http.console.frame.Visit
@import io.culver.node.frame.api.TextForms
@param Visit v
@param String name
@param String label
@param Enum<?>[] constants

!{var t = v.words();}
<%-- The text of each constant has the key LABEL.constant-name. --%>
@template.part.select(v, name, label, options = @`
    @for(var it : constants)
        @template.part.option(v, name, TextForms.format(it), t.text(label, it), v.form().entered(name))
    @endfor
`)
