# Three voters, each with a volume. Requires Kubernetes 1.30 and the secret from certificate.yaml.

# Gives each pod a stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: orders-store
spec:
  clusterIP: None
  publishNotReadyAddresses: true # members have to find each other before they are ready
  selector:
    app: orders
  ports:
    - name: store
      port: 7400
---
# For clients: all pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector:
    app: orders
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: orders
      part: voter
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  serviceName: orders-store
  replicas: 3
  podManagementPolicy: Parallel # otherwise orders-1 never starts while orders-0 cannot run
  selector:
    matchLabels:
      app: orders
      part: voter
  template:
    metadata:
      labels:
        app: orders
        part: voter
    spec:
      terminationGracePeriodSeconds: 75 # also covers a Spring application: preStop, and two shutdown phases of 30 s
      enableServiceLinks: false # a service named "http" would set HTTP_PORT to a URL
      topologySpreadConstraints: # losing a node should cost at most one voter
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
              part: voter
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: orders
          image: orders:latest
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: REPLISTORE_CLUSTER
              value: orders
            - name: REPLISTORE_MEMBER
              value: $(POD_NAME)
            - name: REPLISTORE_BIND_HOST
              value: $(POD_IP) # the name of the pod may not be in the DNS yet
            - name: REPLISTORE_ADDRESS
              value: $(POD_NAME).orders-store.$(POD_NAMESPACE).svc:7400
            - name: REPLISTORE_VOTERS
              value: "3"
            - name: REPLISTORE_ELECTION_TIMEOUT
              value: 1s # containers may get little CPU time
            - name: REPLISTORE_DATA_DIRECTORY
              value: /data/store
            - name: REPLISTORE_TLS_CERTIFICATE
              value: /certificates/tls.crt
            - name: REPLISTORE_TLS_PRIVATE_KEY
              value: /certificates/tls.key
            - name: REPLISTORE_TLS_TRUSTED_CA
              value: /certificates/ca.crt
            - name: JDK_JAVA_OPTIONS
              value: -XX:MaxRAMPercentage=50 # the rest is for RocksDB and the JVM itself
          ports:
            - name: store
              containerPort: 7400
            - name: http
              containerPort: 8080
          resources:
            requests:
              cpu: 500m
              memory: 768Mi # about 600 MiB under load; a Spring application needs 1Gi
            limits:
              memory: 768Mi # no CPU limit: a throttled leader misses heartbeats and is deposed
          startupProbe: # the member may have to replay a long log
            httpGet:
              path: /live
              port: http
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /live
              port: http
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              sleep:
                seconds: 5 # keep serving until all nodes have removed this endpoint
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: certificates
              mountPath: /certificates
              readOnly: true
            - name: tmp
              mountPath: /tmp # RocksDB unpacks its native library there
      volumes:
        - name: certificates
          secret:
            secretName: orders-store
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 12Gi # for the whole quota; 1Gi holds 150 MiB of current data, with less history
