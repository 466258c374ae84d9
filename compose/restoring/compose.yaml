# compose/restore adds this file to compose.yaml while it runs. Paths are relative to compose.yaml.
services:
  # The restored node is the only member until the others are added.
  n1:
    environment:
      DLSMS_PEERS: n1@n1:9190

  # Runs one step of the restore, with the volumes of all nodes.
  backup:
    entrypoint: ["bash", "/restoring/steps"]
    volumes:
      - ./restoring:/restoring:ro
      - n1-data:/nodes/n1
      - n2-data:/nodes/n2
      - n3-data:/nodes/n3
      - n4-data:/nodes/n4
      - n5-data:/nodes/n5
