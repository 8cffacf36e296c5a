# The production overlay for a second site, with a Cassandra of its own. README.md says how it begins to follow.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: culver

resources:
  - ../production

# Remove this if the overlay above has it.
components:
  - ../../components/site

configMapGenerator:
  - name: culver
    behavior: replace
    files:
      - culver.yml
