# A cluster over three zones, with Cassandra outside of it. README.md lists what to change first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: culver

resources:
  - ../../base
  - autoscaling.yaml
  - cassandra.yaml
  - certificates.yaml
  - secrets.yaml

# README.md says what each of these needs.
components:
  # - ../../components/backup
  # - ../../components/bucket
  # - ../../components/gateway
  # - ../../components/imports
  # - ../../components/ingress
  # - ../../components/jmap
  # - ../../components/rspamd
  # - ../../components/site

configMapGenerator:
  - name: culver
    files:
      - culver.yml

patches:
  - path: balancer.yaml
  - path: http.yaml
  - path: zones.yaml
    target: {kind: Deployment, name: mailbox|frontend-imap}
  # With the custom metrics API:
  # - path: connections.yaml
  #   target: {kind: HorizontalPodAutoscaler, name: frontend-imap}
  # - path: loads.yaml
  #   target: {kind: HorizontalPodAutoscaler, name: mailbox}

images:
  - name: culver
    newName: registry.example.org/culver
    newTag: 0.8.0
