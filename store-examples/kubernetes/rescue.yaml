# A pod with Java and the volume of one voter, for disaster recovery while the StatefulSet is scaled to 0.
apiVersion: v1
kind: Pod
metadata:
  name: orders-rescue
spec:
  terminationGracePeriodSeconds: 0
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: java
      image: eclipse-temurin:25
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: data
          mountPath: /data
        - name: certificates
          mountPath: /certificates
          readOnly: true
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-orders-0 # the surviving volume
    - name: certificates
      secret:
        secretName: orders-store
