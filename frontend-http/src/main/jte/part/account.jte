@import io.culver.http.console.frame.Visit
@param Visit v

<%-- A form that reads replaces the query of its address. --%>
@if(v.otherAccount().isPresent())
    <input type="hidden" name="account" value="${v.otherAccount().get().value()}">
@endif
