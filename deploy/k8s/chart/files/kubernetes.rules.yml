# Alarms for Culver on Kubernetes, beside culver.rules.yml. A process that is killed cannot report why, so these need the
# metrics of kube-state-metrics.
groups:
  - name: culver-kubernetes
    rules:
      - alert: CulverKilledForMemory
        expr: >-
          increase(kube_pod_container_status_restarts_total{container="culver"}[15m]) > 0
          and on (namespace, pod) kube_pod_container_status_last_terminated_reason{container="culver", reason="OOMKilled"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} was killed, as it exceeded its limit of memory"
          runbook: deploy/k8s/README.md#pods-that-run-out-of-memory
      # Java exits with 3 when its heap is full.
      - alert: CulverExitedForHeap
        expr: >-
          increase(kube_pod_container_status_restarts_total{container="culver"}[15m]) > 0
          and on (namespace, pod) kube_pod_container_status_last_terminated_exitcode{container="culver"} == 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} has exited, as its heap was full"
          runbook: deploy/k8s/README.md#pods-that-run-out-of-memory
