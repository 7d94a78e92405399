apiVersion: batch/v1
kind: Job
metadata:
  name: zoospec
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 20
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: FailIndex # something was found: it would be found again
        onExitCodes: { operator: In, values: [1] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: part
          image: registry.example/zoospec
          command: [npx, zoospec, simulate, --seeds, '1000', --shard, auto/20, --report, /parts]
          volumeMounts:
            - name: parts
              mountPath: /parts
      volumes:
        - name: parts
          persistentVolumeClaim:
            claimName: zoospec-parts
