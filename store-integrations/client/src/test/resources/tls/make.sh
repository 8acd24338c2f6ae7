#!/bin/sh
# Regenerates the test certificates: a CA, three servers with one name each, and a client.
set -eu
cd "$(dirname "$0")"
key() { openssl ecparam -name prime256v1 -genkey -noout | openssl pkcs8 -topk8 -nocrypt -out "$1.key.pem"; }
issue() { # file and common name, extension
  key "$1"
  openssl req -x509 -new -key "$1.key.pem" -subj "/CN=$1" -days 36500 -CA ca.pem -CAkey ca.key.pem \
    -addext basicConstraints=CA:FALSE -addext "$2" -out "$1.pem"
}
key ca
openssl req -x509 -new -key ca.key.pem -subj /CN=ca -days 36500 -out ca.pem
issue a subjectAltName=DNS:localhost
issue b subjectAltName=IP:127.0.0.1
issue c subjectAltName=IP:127.0.0.2
issue app extendedKeyUsage=clientAuth
rm ca.key.pem
