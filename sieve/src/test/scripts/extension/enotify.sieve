# Notifications do not cancel the implicit keep. RFC 5435 §3, §4, §5, §6
require ["enotify", "variables", "relational"];
set :encodeurl "body" "1+1 & ä=~";
if allof (
    valid_notify_method ["mailto:a@example.net", "MAILTO:a@example.net?subject=x"],
    not valid_notify_method ["mailto:a@example.net", "xmpp:a@example.net"],
    not valid_notify_method "mailto:a b@example.net",
    notify_method_capability "mailto:a@example.net" "Online" "maybe",
    not notify_method_capability :matches "mailto:a@example.net" "other" "*",
    not notify_method_capability :matches "tel:+1" "online" "*",
    string "${body}" "1%2B1%20%26%20%C3%A4%3D~") {
  notify :importance "1" :message "Look" :from "Me <myself@example.org>" "mailto:a@example.net?body=${body}";
}
--- result
notify a@example.net from Me <myself@example.org>
  Subject: Look
  Importance: high

  1+1 & ä=~
store INBOX
