# 25 members, a container each: one that opens the cluster, and 24 that join it.
#   RUMOR_SECRET=k7f3-9qmx-2wtb podman compose --project-name rumor --file src/cluster/containers/compose.yaml up
services:
  first:
    image: rumor
    build:
      context: ../../..
      dockerfile: src/cluster/containers/Containerfile
    command: ["--code", "solutions", "--open", "--secret", "${RUMOR_SECRET:?a secret of your own}"]
  others:
    image: rumor
    depends_on: [first]
    command: ["--code", "solutions", "--join", "first:7946", "--secret", "${RUMOR_SECRET}"]
    deploy:
      # Without this line, podman-compose 1.5 starts only one.
      mode: replicated
      replicas: 24
