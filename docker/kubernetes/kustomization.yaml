apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: usher
resources: [namespace.yaml, gateway.yaml, director.yaml]

# A ConfigMap's name ends with a hash of its content, so a change replaces the pods one at a time.
configMapGenerator:
  - {name: usher-gateway, files: [config/gateway.yaml]}
  - {name: usher-sidecar, files: [config/sidecar.yaml]}
  - {name: director, files: [config/collector.yaml]}

# Where you have pushed the image that docker/package builds, and its version.
images:
  - {name: usher, newName: registry.example.com/usher, newTag: VERSION}
