version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    ignore:
      # Released sidecars share a cluster with new ones, which needs the same minor version.
      - dependency-name: com.hazelcast:*
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
  - package-ecosystem: docker
    directories: [/docker, /docker/kubernetes/chart]
    schedule: {interval: weekly}
  - package-ecosystem: docker-compose
    directory: /docker
    schedule: {interval: weekly}
