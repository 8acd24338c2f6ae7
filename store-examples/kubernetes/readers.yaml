# Diskless learners. Each replicates all data and serves reads and writes, but never votes.
# A StatefulSet, because only its pods have a DNS name in the service with every DNS provider.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-reader
spec:
  serviceName: orders-store
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: orders
      part: reader
  template:
    metadata:
      labels:
        app: orders
        part: reader
    spec:
      terminationGracePeriodSeconds: 75 # also covers a Spring application: preStop, and two shutdown phases of 30 s
      enableServiceLinks: false # a service named "http" would set HTTP_PORT to a URL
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
            - name: REPLISTORE_NEVER_VOTES
              value: "true"
            - name: REPLISTORE_JOIN
              value: >-
                orders-0=orders-0.orders-store.$(POD_NAMESPACE).svc:7400,
                orders-1=orders-1.orders-store.$(POD_NAMESPACE).svc:7400,
                orders-2=orders-2.orders-store.$(POD_NAMESPACE).svc:7400
            - name: JDK_JAVA_OPTIONS
              value: -XX:MaxRAMPercentage=50
          ports:
            - name: store
              containerPort: 7400
            - name: http
              containerPort: 8080
          resources:
            requests:
              cpu: 500m
              memory: 768Mi # as for a voter, because a learner stores all data too
            limits:
              memory: 768Mi
          startupProbe:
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
                seconds: 5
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
              mountPath: /tmp
      volumes:
        - name: certificates
          secret:
            secretName: orders-store
        - name: tmp
          emptyDir: {}
        - name: data
          emptyDir: {}
