{{- define "culver.testRules" }}
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
{{- end }}
{{- $certificate := printf "secret: {secretName: %s, items: [{key: %s.crt, path: tls.crt}]}"
    (.Values.trial | ternary "culver-trial" "imap-certificate") (.Values.trial | ternary "imap" "tls") }}
{{ include "culver.hookJob" (dict "root" . "name" "culver-test" "at" "test" "main" "FirstMail" "files" $certificate
    "args" (list "/etc/culver/files/tls.crt") "rules" (include "culver.testRules" . | fromYamlArray)) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "culver.hook" (dict "name" "culver-test-delivery" "at" "test") }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: lmtp}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app.kubernetes.io/name: culver-test}}}]
      ports: [{port: lmtp}]
