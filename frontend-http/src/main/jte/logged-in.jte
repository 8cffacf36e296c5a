@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@param String next
<!DOCTYPE html>
<html lang="${t.language().tag()}">
<head>
    <meta charset="utf-8">
    <meta http-equiv="refresh" content="0; url=${next}">
    <title>${t.text("login.title")}</title>
</head>
<body><a href="${next}">${t.text("login.continue")}</a></body>
</html>
