@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String value

<%-- What a field showed when the form was opened, for Form.isChanged. --%>
<input type="hidden" name="was-${name}" value="${v.value("was-" + name, value)}">
