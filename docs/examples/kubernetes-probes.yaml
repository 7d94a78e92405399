# The probes for a pod that runs the image of zoospec.Dockerfile. They read zoo.cfg each time. If that file can change
# while the server runs, as a mounted ConfigMap does, pass the port too: [..., status, --alive, '2181'].
#
# No pod becomes ready until a quorum is running. A StatefulSet therefore needs `podManagementPolicy: Parallel`,
# and its headless Service needs `publishNotReadyAddresses: true`. Set electionPortBindRetry=0 in zoo.cfg to make
# a new pod wait until its own DNS name exists.
terminationGracePeriodSeconds: 30
containers:
  - name: zookeeper
    startupProbe: # 10 minutes to load the data
      exec: { command: [node, dist/src/cli/main.js, status, --alive] }
      timeoutSeconds: 15
      periodSeconds: 5
      failureThreshold: 120
    livenessProbe:
      exec: { command: [node, dist/src/cli/main.js, status, --alive] }
      timeoutSeconds: 15
    readinessProbe:
      exec: { command: [node, dist/src/cli/main.js, status] }
      timeoutSeconds: 15
