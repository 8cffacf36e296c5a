{{- if .Values.load.parts }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A Job cannot change, so other values make another one. */}}
  {{- $version := list .Values.load (include "culver.image" .) .Values.host .Values.all.pod | toJson | sha256sum | trunc 6 }}
  name: load{{ if not .Values.kustomize }}-{{ $version }}{{ end }}
spec:
  completionMode: Indexed
  # Both, and the number in --part, are the number of parts.
  completions: {{ .Values.load.parts }}
  parallelism: {{ .Values.load.parts }}
  # A part that meets refusals exits with 1. It is not repeated, and the others continue.
  backoffLimitPerIndex: 0
  template:
    metadata:
      labels:
        # Not "culver": pods of that name may reach the mailbox nodes.
        app.kubernetes.io/name: culver-load
    spec:
      {{- include "culver.otherPod" (dict "root" . "own" (dict "restartPolicy" "Never")) | nindent 6 }}
      containers:
        - name: load
          {{- $repository := .Values.load.repository | default (print .Values.image.repository "-load") }}
          image: {{ $repository }}{{ if not .Values.kustomize }}:{{ include "culver.tag" . }}{{ end }}
          args:
            - --server
            - imaps://imap
            - --lmtp
            - lmtp://lmtp
            # The name in the clients' certificate, which is verified.
            - --name
            - {{ .Values.host | default "localhost" }}
            # If no public authority has issued it, add its authority to the secret "load":
            # - --authority
            # - /etc/culver/load/authority.pem
            - --key
            - /etc/culver/load/accounts.key
            - --part
            - $(PART)/{{ .Values.load.parts }}
            {{- toStrings .Values.load.args | toYaml | nindent 12 }}
          env:
            - name: PART
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          volumeMounts:
            - name: load
              mountPath: /etc/culver/load
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: load
          secret:
            secretName: load
        - name: tmp
          emptyDir: {}
{{- end }}
