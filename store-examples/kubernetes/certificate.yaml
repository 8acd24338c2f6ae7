# The members' certificate for mutual TLS, from a CA dedicated to this cluster. Requires cert-manager.
# With any other tool, the secret must contain tls.crt, tls.key and ca.crt.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: orders-store
spec:
  secretName: orders-store
  issuerRef:
    name: orders-authority
  dnsNames:
    - "*.orders-store.default.svc" # "default" is the namespace
  usages: [server auth, client auth]
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: orders-authority
spec:
  ca:
    secretName: orders-authority
---
# The CA.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: orders-authority
spec:
  isCA: true
  commonName: orders-authority
  secretName: orders-authority
  duration: 87600h # 10 years; the default of 90 days could expire before a certificate that it signed
  issuerRef:
    name: self-signed
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Never # with a new key, members reject each other until all have the new ca.crt
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
spec:
  selfSigned: {}
