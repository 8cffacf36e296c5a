# A backup each night, of a Cassandra that runs in this cluster. docs/operating/backup.md lists what it needs.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - access.yaml
  - cronjob.yaml

configMapGenerator:
  - name: backup
    files:
      - on-node
