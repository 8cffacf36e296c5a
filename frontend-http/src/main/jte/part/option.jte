@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String value
@param String text
@param String chosen = ""

!{var t = v.words();}
<option value="${value}" selected="${v.value(name, chosen).equals(value)}">${t.plain(text)}</option>
