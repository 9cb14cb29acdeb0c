# Runs a 25-member cluster, with one member per pod. Push the image to a registry that your
# Kubernetes nodes can reach, set `image` below, and choose your own secret:
#   kubectl create secret generic rumor --from-literal=secret=k7f3-9qmx-2wtb
#   kubectl apply --filename src/cluster/containers/kubernetes.yaml
apiVersion: v1
kind: Service
metadata:
  name: rumor
spec:
  # A headless Service gives each pod a stable DNS name, such as rumor-0.rumor.
  clusterIP: None
  # Publish those names before the pods are ready, so that members can find the seed nodes during startup.
  publishNotReadyAddresses: true
  selector:
    app: rumor
  ports:
    - name: gossip
      port: 7946
      protocol: UDP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rumor
spec:
  serviceName: rumor
  replicas: 25
  # Start all pods at once. Each member retries the seed nodes until one answers.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: rumor
  template:
    metadata:
      labels:
        app: rumor
    spec:
      # A graceful leave takes at most two seconds.
      terminationGracePeriodSeconds: 5
      containers:
        - name: member
          image: rumor
          imagePullPolicy: IfNotPresent
          env:
            # A restarted pod keeps its index, so its member keeps its ID. This label needs Kubernetes 1.28 or later.
            - name: INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: SECRET
              valueFrom:
                secretKeyRef:
                  name: rumor
                  key: secret
          # The first three pods are the seed nodes.
          args: ["--code", "solutions", "--first", "$(INDEX)", "--join", "rumor-0.rumor:7946", "--join", "rumor-1.rumor:7946", "--join", "rumor-2.rumor:7946", "--secret", "$(SECRET)"]
          ports:
            - containerPort: 7946
              protocol: UDP
          resources:
            requests:
              cpu: 50m
              memory: 160Mi
