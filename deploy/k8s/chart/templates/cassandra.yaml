{{ include "culver.egress" (dict "name" "cassandra"
    "to" (.Values.trial | ternary (dict "namespace" .Release.Namespace "port" 9042) .Values.cassandra)) }}
