{{- define "culver.secretRules" }}
# It can neither change nor delete a secret.
- {apiGroups: [""], resources: [secrets], verbs: [create]}
- {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: [culver-trial, mailbox-certificate]}
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get]}
{{- end }}
{{- if .Values.trial }}
{{ include "culver.hookJob" (dict "root" . "name" "culver-secret" "at" "pre-install,pre-upgrade,pre-rollback" "main" "TrialSecret"
    "rules" (include "culver.secretRules" . | fromYamlArray)) }}
{{- end }}
