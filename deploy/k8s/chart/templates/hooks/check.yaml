{{- $volumes := list }}
{{- $roles := include "culver.roles" . | fromYaml }}
{{- $placement := pick $roles.mailbox.pod "nodeSelector" "tolerations" "imagePullSecrets" "serviceAccountName" }}
# Runs "culver serve --check" for each role, with its variables and secrets, before anything is replaced.
apiVersion: batch/v1
kind: Job
{{ include "culver.hook" (dict "name" "culver-check" "at" "pre-install,pre-upgrade,pre-rollback" "weight" 2) }}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver-check, app.kubernetes.io/component: check}
    spec:
      {{- include "culver.otherPod" (dict "root" . "own" (set $placement "restartPolicy" "Never")) | nindent 6 }}
      containers:
        {{- range $name, $role := $roles }}
        {{- if or $role.replicas $.Values.restore (eq $name "mailbox") }}
        {{- $pod := include "culver.pod" (dict "root" $ "role" $role) | fromYaml }}
        {{- $server := first $pod.containers }}
        {{- $sources := dict }}
        {{- range $pod.volumes }}{{ $_ := set $sources .name . }}{{ end }}
        {{- $secrets := list }}
        - name: {{ $name }}
          image: {{ $server.image }}
          command: [sh, -c, {{ $.Files.Get "files/check" | quote }}]
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{ toJson $server.securityContext }}
          resources: {requests: {cpu: 10m, memory: 256Mi}, limits: {{ toJson $server.resources.limits }}}
          volumeMounts:
            - {name: running, mountPath: /etc/culver/running}
            {{- if not $.Values.trial }}
            - {name: trial, mountPath: /etc/culver/trial}
            {{- end }}
            {{- range $mount := $server.volumeMounts }}
            {{- /* The release creates these three only after this check. */}}
            {{- if not (has .name (list "config" "expected" "imports")) }}
            {{- $source := get $sources .name | required (printf "%s.volumes lacks %s" $name .name) | deepCopy }}
            {{- with $source.secret }}
              {{- if not (or .optional (and $.Values.issuer (has $mount.name (list "services" "imap" "http")))) }}
                {{- $secrets = append $secrets (print $mount.mountPath "=" .secretName) }}
              {{- end }}
              {{- /* Otherwise the pod would wait for it in silence. */}}
              {{- $_ := set . "optional" true }}
            {{- end }}
            {{- $volumes = append $volumes (set $source "name" (print $name "-" .name)) }}
            - {{ set . "name" $source.name | toJson }}
            {{- end }}
            {{- end }}
          env:
            - {name: ROLE, value: {{ $name }}}
            - {name: ISSUER, value: {{ quote $.Values.issuer }}}
            - {name: SECRETS, value: {{ join " " $secrets | quote }}}
            - {name: CONFIG, value: {{ include "culver.yml" $ | b64enc | quote }}}
            {{- toYaml $server.env | nindent 12 }}
        {{- end }}
        {{- end }}
      volumes:
        - {name: running, configMap: {name: culver, optional: true}}
        - {name: trial, secret: {secretName: culver-trial, optional: true, items: [{key: ca.crt, path: ca.crt}]}}
        {{- uniq $volumes | toYaml | nindent 8 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "culver.hook" (dict "name" "culver-check" "at" "pre-install,pre-upgrade,pre-rollback") }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: culver-check}}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "culver.dns" . | nindent 4 }}
    {{- include "culver.toCassandra" . | nindent 4 }}
