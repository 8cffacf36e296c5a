{{ include "culver.egress" (dict "name" "cassandra" "rule" (include "culver.toCassandra" .)) }}
