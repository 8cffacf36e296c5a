@import io.culver.http.console.frame.Visit
@param Visit v
@param String label
@param String kind = "secondary"
<span class="badge bg-${kind}-subtle text-${kind}-emphasis">${v.words().text(label)}</span>
