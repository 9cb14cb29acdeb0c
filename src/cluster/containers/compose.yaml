# Runs a 25-member cluster: one seed node, and 24 containers that join through it.
# To run your own code, replace "solutions" with "steps". Choose your own secret:
#   RUMOR_SECRET=k7f3-9qmx-2wtb podman compose --project-name rumor --file src/cluster/containers/compose.yaml up
services:
  first:
    image: rumor
    build:
      context: ../../..
      dockerfile: src/cluster/containers/Containerfile
    command: ["--code", "solutions", "--open", "--secret", "${RUMOR_SECRET:?set RUMOR_SECRET to a shared secret}"]
  others:
    image: rumor
    depends_on: [first]
    command: ["--code", "solutions", "--join", "first:7946", "--secret", "${RUMOR_SECRET}"]
    deploy:
      # Without this line, podman-compose 1.5 starts only one replica.
      mode: replicated
      replicas: 24
